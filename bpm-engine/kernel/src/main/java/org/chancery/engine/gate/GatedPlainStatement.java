package org.chancery.engine.gate;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.sql.Statement;
import java.util.Optional;
import org.chancery.engine.h2.JdbcProxies;

/** A statement without parameters. Reads go to the database; writes run as prepared statements. */
final class GatedPlainStatement implements InvocationHandler {

    private final Statement delegate;
    private final GatedConnection gated;
    private final ParsedSqlCache shapes;
    private int count = -1;

    GatedPlainStatement(Statement delegate, GatedConnection gated, ParsedSqlCache shapes) {
        this.delegate = delegate;
        this.gated = gated;
        this.shapes = shapes;
    }

    @Override
    public Object invoke(Object proxy, Method method, Object[] args) throws Throwable {
        switch (method.getName()) {
            case "executeUpdate", "executeLargeUpdate":
                update((String) args[0]);
                return method.getReturnType() == long.class ? (Object) (long) count : (Object) count;
            case "execute":
                if (shapes.get((String) args[0]) instanceof ParsedSql.Read) {
                    count = -1;
                    return read(proxy, method, args);
                }
                update((String) args[0]);
                return false;
            case "executeQuery":
                if (!(shapes.get((String) args[0]) instanceof ParsedSql.Read)) {
                    throw new SQLFeatureNotSupportedException(
                            "The gate does not support result sets from write statements");
                }
                return read(proxy, method, args);
            case "addBatch", "executeBatch", "executeLargeBatch":
                throw new SQLFeatureNotSupportedException("The gate supports batches of prepared statements only");
            case "getUpdateCount":
                return count >= 0 ? (Object) count : JdbcProxies.call(delegate, method, args);
            case "getConnection":
                return gated.self();
            case "unwrap":
                throw new SQLException("the gate cannot be bypassed");
            default:
                return invokeDelegate(proxy, method, args);
        }
    }

    private Object invokeDelegate(Object proxy, Method method, Object[] args) throws Throwable {
        return ReadOnlyResultSet.wrap(JdbcProxies.call(delegate, method, args), Optional.of((Statement) proxy));
    }

    private Object read(Object proxy, Method method, Object[] args) throws Throwable {
        gated.begin();
        try {
            return invokeDelegate(proxy, method, args);
        } catch (SQLException e) {
            gated.onStatementFailed();
            throw e;
        }
    }

    private void update(String sql) throws SQLException {
        try (PreparedStatement prepared = gated.self().prepareStatement(sql)) {
            count = prepared.executeUpdate();
        }
    }
}
