package org.chancery.engine.gate;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.Optional;
import org.chancery.engine.h2.JdbcProxies;

/** A prepared query that delegates its calls and reports failures to the connection. */
final class GatedReadStatement implements InvocationHandler {

    private final PreparedStatement delegate;
    private final GatedConnection connection;

    private GatedReadStatement(PreparedStatement delegate, GatedConnection connection) {
        this.delegate = delegate;
        this.connection = connection;
    }

    static PreparedStatement wrap(PreparedStatement delegate, GatedConnection connection) {
        return (PreparedStatement) Proxy.newProxyInstance(
                GatedReadStatement.class.getClassLoader(),
                new Class<?>[] {PreparedStatement.class},
                new GatedReadStatement(delegate, connection));
    }

    @Override
    public Object invoke(Object proxy, Method method, Object[] args) throws Throwable {
        switch (method.getName()) {
            case "execute", "executeQuery":
                connection.begin();
                try {
                    return invokeDelegate(proxy, method, args);
                } catch (SQLException e) {
                    connection.onStatementFailed();
                    throw e;
                }
            case "executeUpdate", "executeLargeUpdate", "addBatch", "executeBatch", "executeLargeBatch":
                throw new SQLException("this statement is read-only");
            case "getConnection":
                return connection.self();
            case "unwrap":
                throw new SQLException("the gate cannot be bypassed");
            default:
                return invokeDelegate(proxy, method, args);
        }
    }

    private Object invokeDelegate(Object proxy, Method method, Object[] args) throws Throwable {
        return ReadOnlyResultSet.wrap(JdbcProxies.call(delegate, method, args), Optional.of((PreparedStatement) proxy));
    }
}
