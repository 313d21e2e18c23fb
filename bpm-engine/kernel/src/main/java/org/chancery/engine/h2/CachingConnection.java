package org.chancery.engine.h2;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.LinkedHashMap;
import java.util.SequencedMap;
import java.util.Set;
import org.h2.jdbc.JdbcConnection;

/**
 * An H2 connection that reuses its prepared statements. H2's own cache parses every {@code select for update} again, and
 * analyses all cached queries whenever a transaction first writes to a table. Not thread-safe.
 */
final class CachingConnection extends JdbcConnection {

    private static final int CAPACITY = 256;

    /** A statement on which one of these was called has state that the next user does not expect. */
    private static final Set<String> SETTINGS =
            Set.of("setMaxRows", "setLargeMaxRows", "setQueryTimeout", "setEscapeProcessing", "closeOnCompletion");

    /** By SQL, least recently used first. */
    private final SequencedMap<String, PreparedStatement> idle = new LinkedHashMap<>();

    CachingConnection(String url, String user, String password) throws SQLException {
        super(url, null, user, password, false);
    }

    @Override
    public PreparedStatement prepareStatement(String sql) throws SQLException {
        checkClosed();
        PreparedStatement cached = idle.remove(sql);
        return (PreparedStatement) Proxy.newProxyInstance(
                CachingConnection.class.getClassLoader(),
                new Class<?>[] {PreparedStatement.class},
                new Borrowed(sql, cached == null ? super.prepareStatement(sql) : cached));
    }

    private final class Borrowed implements InvocationHandler {

        private final String sql;
        private final PreparedStatement statement;
        private boolean reusable = true;
        private boolean returned;

        Borrowed(String sql, PreparedStatement statement) {
            this.sql = sql;
            this.statement = statement;
        }

        @Override
        public Object invoke(Object proxy, Method method, Object[] args) throws Throwable {
            try {
                return switch (method.getName()) {
                    case "close" -> release();
                    case "isClosed" -> returned;
                    case "equals" -> proxy == args[0];
                    case "hashCode", "toString" -> JdbcProxies.call(statement, method, args);
                    default -> {
                        if (returned) {
                            throw new SQLException("The statement is closed");
                        }
                        reusable &= !SETTINGS.contains(method.getName());
                        yield JdbcProxies.call(statement, method, args);
                    }
                };
            } catch (SQLException e) {
                reusable = false;
                throw e;
            }
        }

        private Void release() throws SQLException {
            if (returned) {
                return null;
            }
            returned = true;
            if (!reusable || isClosed() || idle.putIfAbsent(sql, statement) != null) {
                statement.close();
                return null;
            }
            statement.getMoreResults(); // closes the result set
            statement.clearParameters();
            statement.clearBatch();
            if (idle.size() > CAPACITY) {
                idle.pollFirstEntry().getValue().close();
            }
            return null;
        }
    }
}
