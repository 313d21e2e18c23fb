package org.chancery.engine.gate;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.chancery.engine.h2.JdbcProxies;
import org.chancery.engine.rowimage.GatedSchema;
import org.chancery.engine.rowimage.RowImage;
import org.chancery.engine.rowimage.TableDefinition;

/** A {@code select … for update} on one table, which also collects the keys of the rows that it locks. */
final class LockingQuery implements InvocationHandler {
    private static final Pattern FROM = Pattern.compile("(?s) from (\\w+) .*");

    private final PreparedStatement query;
    private final PreparedStatement keys;
    private final TableDefinition table;
    private final List<RowImage> locks;

    private LockingQuery(PreparedStatement query, PreparedStatement keys, TableDefinition table, List<RowImage> locks) {
        this.query = query;
        this.keys = keys;
        this.table = table;
        this.locks = locks;
    }

    static PreparedStatement wrap(PreparedStatement query, String sql, GatedSchema schema, List<RowImage> locks)
            throws SQLException {
        MatchResult from = FROM.matcher(sql).results().findFirst().orElseThrow();
        TableDefinition table = schema.require(from.group(1));
        PreparedStatement keys = query.getConnection().prepareStatement("SELECT " + table.keyColumns() + from.group());
        return (PreparedStatement) Proxy.newProxyInstance(
                LockingQuery.class.getClassLoader(),
                new Class<?>[] {PreparedStatement.class},
                new LockingQuery(query, keys, table, locks));
    }

    @Override
    public Object invoke(Object proxy, Method method, Object[] args) throws Throwable {
        if (method.getName().startsWith("set") || method.getName().equals("close")) {
            JdbcProxies.call(keys, method, args);
        }
        Object result = JdbcProxies.call(query, method, args);
        if (method.getName().startsWith("execute")) {
            try (ResultSet rows = keys.executeQuery()) {
                while (rows.next()) {
                    locks.add(RowImage.lock(table, table.readKey(rows)));
                }
            }
        }
        return result;
    }
}
