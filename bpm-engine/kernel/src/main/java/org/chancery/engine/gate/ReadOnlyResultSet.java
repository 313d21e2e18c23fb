package org.chancery.engine.gate;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.sql.Statement;
import java.util.Optional;
import org.chancery.engine.h2.JdbcProxies;

/** A read-only result set that exposes the gated statement instead of the underlying one. */
final class ReadOnlyResultSet implements InvocationHandler {

    private final ResultSet delegate;
    private final Optional<Statement> statement;

    private ReadOnlyResultSet(ResultSet delegate, Optional<Statement> statement) {
        this.delegate = delegate;
        this.statement = statement;
    }

    /**
     * @param result the result of a JDBC call; returned unchanged unless it is a result set
     * @param statement the gated statement; empty for metadata queries, for which JDBC returns {@code null}
     */
    static Object wrap(Object result, Optional<Statement> statement) {
        return result instanceof ResultSet rows
                ? Proxy.newProxyInstance(
                        ReadOnlyResultSet.class.getClassLoader(),
                        new Class<?>[] {ResultSet.class},
                        new ReadOnlyResultSet(rows, statement))
                : result;
    }

    @Override
    public Object invoke(Object proxy, Method method, Object[] args) throws Throwable {
        String name = method.getName();
        switch (name) {
            case "getStatement":
                return statement.orElse(null);
            case "unwrap":
                throw new SQLException("the gate cannot be bypassed");
            case "insertRow", "deleteRow", "moveToInsertRow":
                throw new SQLFeatureNotSupportedException("The gate does not support updatable result sets");
            default:
                if (name.startsWith("update")) {
                    throw new SQLFeatureNotSupportedException("The gate does not support updatable result sets");
                }
                return JdbcProxies.call(delegate, method, args);
        }
    }
}
