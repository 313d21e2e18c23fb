package org.chancery.engine.gate;

import java.lang.reflect.InvocationHandler;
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
import org.chancery.engine.h2.JdbcProxies;

/**
 * A connection that commits through the commit gate. Reads go directly to the database; writes are captured by
 * {@link GatedStatement}. Autocommit is emulated: in that mode, each write is its own gated transaction.
 */
final class GatedConnection implements InvocationHandler {

    private final Connection delegate;
    private final CommitGate gate;
    private final GateTransaction transaction;
    private Connection self;
    private boolean autoCommit = true;
    private boolean rollbackOnly;

    private GatedConnection(Connection delegate, CommitGate gate) {
        this.delegate = delegate;
        this.gate = gate;
        this.transaction = new GateTransaction(delegate, gate);
    }

    static Connection wrap(Connection delegate, CommitGate gate) {
        GatedConnection handler = new GatedConnection(delegate, gate);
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
                return wrapStatement((Statement) invokeDelegate(method, args));
            case "commit":
                commit();
                return null;
            case "rollback":
                rejectIf(args != null, "savepoints");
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
                return wrapMetaData((DatabaseMetaData) invokeDelegate(method, args));
            case "prepareCall", "setSavepoint", "releaseSavepoint":
                throw new SQLFeatureNotSupportedException("The gate does not support " + method.getName());
            case "equals":
                return proxy == args[0];
            case "hashCode":
                return System.identityHashCode(proxy);
            case "toString":
                return "gated " + delegate;
            default:
                return invokeDelegate(method, args);
        }
    }

    private PreparedStatement prepare(Method method, Object[] args) throws Throwable {
        ParsedSql shape = gate.parsedSql().get((String) args[0]);
        begin();
        if (shape instanceof ParsedSql.Read) {
            PreparedStatement query = (PreparedStatement) invokeDelegate(method, args);
            if (((String) args[0]).contains(" for update")) {
                transaction.discardCachedResults();
                if (gate.memberScope().isShared()) {
                    query = LockingQuery.wrap(query, (String) args[0], gate.schema(), transaction.locks());
                }
            }
            return GatedReadStatement.wrap(query, this);
        }
        gate.requireOpen();
        return GatedStatement.wrap(delegate.prepareStatement((String) args[0]), shape, this);
    }

    /** Rejects updatable result sets, which would bypass the gate. */
    private static void requireReadOnly(Method method, Object[] args) throws SQLException {
        Class<?>[] types = method.getParameterTypes();
        int concurrency = types.length > 0 && types[0] == String.class ? 2 : 1;
        boolean updatable = types.length > concurrency && !args[concurrency].equals(ResultSet.CONCUR_READ_ONLY);
        rejectIf(updatable, "updatable result sets");
    }

    /** Wraps a statement without parameters, so that writes run as prepared statements. */
    private Statement wrapStatement(Statement plain) {
        return (Statement) Proxy.newProxyInstance(
                GatedConnection.class.getClassLoader(),
                new Class<?>[] {Statement.class},
                new GatedPlainStatement(plain, this, gate.parsedSql()));
    }

    /** Wraps the metadata so that it does not expose the underlying connection. */
    private DatabaseMetaData wrapMetaData(DatabaseMetaData plain) {
        return (DatabaseMetaData) Proxy.newProxyInstance(
                GatedConnection.class.getClassLoader(),
                new Class<?>[] {DatabaseMetaData.class},
                (proxy, method, args) -> switch (method.getName()) {
                    case "getConnection" -> self;
                    case "unwrap" -> throw new SQLException("the gate cannot be bypassed");
                    default -> ReadOnlyResultSet.wrap(JdbcProxies.call(plain, method, args), Optional.empty());
                });
    }

    Connection self() {
        return self;
    }

    void begin() {
        transaction.begin(gate.epoch());
    }

    RowImageCollector runner() {
        return new RowImageCollector(delegate, transaction.images());
    }

    /** Called after each write. Commits it in autocommit mode. */
    void onStatementCompleted() throws SQLException {
        transaction.discardCachedResults();
        if (autoCommit) {
            commit();
        }
    }

    /**
     * Marks the transaction as rollback-only, in case the caller swallows the exception. A failure may undo earlier
     * statements too: H2 rolls back on a deadlock, PostgreSQL on any error.
     */
    void onStatementFailed() throws SQLException {
        rollbackOnly = true;
        if (autoCommit) {
            rollback();
        }
    }

    private void commit() throws SQLException {
        if (rollbackOnly) {
            throw new SQLException("A statement failed; this transaction can only be rolled back");
        }
        try {
            gate.commit(delegate, transaction);
        } finally {
            transaction.clear();
        }
    }

    private void rollback() throws SQLException {
        transaction.clear();
        rollbackOnly = false;
        delegate.rollback();
    }

    /**
     * Switches the mode and, unlike standard JDBC, rolls back pending changes instead of committing them. MyBatis
     * enables autocommit when it releases a connection, even after a failure in what it considered a read.
     */
    private void setAutoCommit(boolean on) throws SQLException {
        if (on && !autoCommit && (rollbackOnly || transaction.hasWritten())) {
            rollback();
        }
        autoCommit = on;
    }

    private void close() throws SQLException {
        try {
            if (!delegate.isClosed() && (rollbackOnly || transaction.hasWritten())) {
                rollback();
            }
        } finally {
            delegate.close();
        }
    }

    private Object unwrap(Class<?> type) throws SQLException {
        rejectIf(type != GateTransaction.class, "unwrapping");
        return transaction;
    }

    private Object invokeDelegate(Method method, Object[] args) throws Throwable {
        return JdbcProxies.call(delegate, method, args);
    }

    private static void rejectIf(boolean condition, String feature) throws SQLException {
        if (condition) {
            throw new SQLFeatureNotSupportedException("The gate does not support " + feature);
        }
    }
}
