package org.chancery.engine.gate;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.sql.Statement;
import java.util.Optional;

/**
 * A connection that commits through the commit gate. Reads go directly to the database; writes are captured by
 * {@link GatedStatement}. Autocommit is emulated: in that mode, each write is its own gated transaction.
 */
final class GatedConnection implements InvocationHandler {

    private final Connection real;
    private final Gate gate;
    private final GateTransaction transaction = new GateTransaction();
    private Connection self;
    private boolean autoCommit = true;
    private boolean broken;

    private GatedConnection(Connection real, Gate gate) {
        this.real = real;
        this.gate = gate;
    }

    static Connection wrap(Connection real, Gate gate) {
        GatedConnection handler = new GatedConnection(real, gate);
        handler.self = (Connection) Proxy.newProxyInstance(
                GatedConnection.class.getClassLoader(), new Class<?>[] {Connection.class}, handler);
        return handler.self;
    }

    @Override
    public Object invoke(Object proxy, Method method, Object[] args) throws Throwable {
        switch (method.getName()) {
            case "prepareStatement":
                requireReadOnly(method, args);
                return prepare(method, args);
            case "createStatement":
                requireReadOnly(method, args);
                return statement((Statement) pass(method, args));
            case "commit":
                commit();
                return null;
            case "rollback":
                refuseIf(args != null, "savepoints");
                rollback();
                return null;
            case "getAutoCommit":
                return autoCommit;
            case "setAutoCommit":
                setAutoCommit((Boolean) args[0]);
                return null;
            case "close":
                close();
                return null;
            case "unwrap":
                return unwrap((Class<?>) args[0]);
            case "isWrapperFor":
                return args[0] == GateTransaction.class;
            case "getMetaData":
                return metaData((DatabaseMetaData) pass(method, args));
            case "prepareCall", "setSavepoint", "releaseSavepoint":
                throw new SQLFeatureNotSupportedException("The gate does not support " + method.getName());
            case "equals":
                return proxy == args[0];
            case "hashCode":
                return System.identityHashCode(proxy);
            case "toString":
                return "gated " + real;
            default:
                return pass(method, args);
        }
    }

    private PreparedStatement prepare(Method method, Object[] args) throws Throwable {
        SqlShape shape = gate.shapes().of((String) args[0]);
        begin();
        if (shape instanceof SqlShape.Read) {
            return WatchedRead.wrap((PreparedStatement) pass(method, args), this);
        }
        gate.requireOpen();
        return GatedStatement.wrap(real.prepareStatement((String) args[0]), shape, this);
    }

    /** Rejects updatable result sets, which would bypass the gate. */
    private static void requireReadOnly(Method method, Object[] args) throws SQLException {
        Class<?>[] types = method.getParameterTypes();
        int concurrency = types.length > 0 && types[0] == String.class ? 2 : 1;
        boolean updatable = types.length > concurrency && !args[concurrency].equals(ResultSet.CONCUR_READ_ONLY);
        refuseIf(updatable, "updatable result sets");
    }

    /** Wraps a statement without parameters, so that writes run as prepared statements. */
    private Statement statement(Statement plain) {
        return (Statement) Proxy.newProxyInstance(
                GatedConnection.class.getClassLoader(),
                new Class<?>[] {Statement.class},
                new PlainStatement(plain, this, gate.shapes()));
    }

    /** Wraps the metadata so that it does not expose the underlying connection. */
    private DatabaseMetaData metaData(DatabaseMetaData plain) {
        return (DatabaseMetaData) Proxy.newProxyInstance(
                GatedConnection.class.getClassLoader(),
                new Class<?>[] {DatabaseMetaData.class},
                (proxy, method, args) -> switch (method.getName()) {
                    case "getConnection" -> self;
                    case "unwrap" -> throw new SQLException("the gate cannot be bypassed");
                    default -> ReadRows.wrap(call(plain, method, args), Optional.empty());
                });
    }

    Connection self() {
        return self;
    }

    void begin() {
        transaction.begin(gate.epoch());
    }

    StatementRunner runner() {
        return new StatementRunner(real, transaction.images());
    }

    /** Called after each write. Commits it in autocommit mode. */
    void statementDone() throws SQLException {
        if (autoCommit) {
            commit();
        }
    }

    /**
     * Marks the transaction as rollback-only, in case the caller swallows the exception. A failure may undo earlier
     * statements too: H2 rolls back on a deadlock, PostgreSQL on any error.
     */
    void statementFailed() throws SQLException {
        broken = true;
        if (autoCommit) {
            rollback();
        }
    }

    private void commit() throws SQLException {
        if (broken) {
            throw new SQLException("A statement failed; this transaction can only be rolled back");
        }
        try {
            gate.commit(real, transaction);
        } finally {
            transaction.clear();
        }
    }

    private void rollback() throws SQLException {
        transaction.clear();
        broken = false;
        real.rollback();
    }

    /**
     * Switches the mode and, unlike standard JDBC, rolls back pending changes instead of committing them. MyBatis
     * enables autocommit when it releases a connection, even after a failure in what it considered a read.
     */
    private void setAutoCommit(boolean on) throws SQLException {
        if (on && !autoCommit && (broken || transaction.hasChanges())) {
            rollback();
        }
        autoCommit = on;
    }

    private void close() throws SQLException {
        try {
            if (!real.isClosed() && (broken || transaction.hasChanges())) {
                rollback();
            }
        } finally {
            real.close();
        }
    }

    private Object unwrap(Class<?> type) throws SQLException {
        refuseIf(type != GateTransaction.class, "unwrapping");
        return transaction;
    }

    private Object pass(Method method, Object[] args) throws Throwable {
        return call(real, method, args);
    }

    private static void refuseIf(boolean asked, String what) throws SQLException {
        if (asked) {
            throw new SQLFeatureNotSupportedException("The gate does not support " + what);
        }
    }

    static Object call(Object target, Method method, Object[] args) throws Throwable {
        try {
            return method.invoke(target, args);
        } catch (InvocationTargetException e) {
            throw e.getCause();
        }
    }
}
