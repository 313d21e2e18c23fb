package org.chancery.engine.recovery;

import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLTransientConnectionException;
import java.sql.Statement;
import java.util.zip.CRC32;

/**
 * Gives one node exclusive use of a PostgreSQL database, through advisory locks on a dedicated session. The server
 * releases them when the session ends. Every pooled connection also holds a shared lock, so the database can be
 * acquired only when no connection of the previous holder can still commit.
 *
 * <p>A server crash loses unflushed commits ({@code synchronous_commit} is off), so new connections must not be used
 * until the leaf markers are reloaded. A third lock with a random number detects this: if it is free, the session has
 * ended or the server has changed.
 *
 * <p>Thread-safe. Incompatible with transaction-level connection poolers.
 */
final class PostgresNodeLock implements AutoCloseable {

    /**
     * The first advisory lock key: ASCII "CHNC", mixed with the shard's schema name. The second key selects the lock.
     */
    private static final int CHNC = 1128812099;

    private static final int NODE = 1;
    private static final int WORK = 2;
    private static final int LOCK_TIMEOUT_MILLIS = 5_000;
    private static final int VALIDATION_TIMEOUT_SECONDS = 5;
    private static final String LOCK_NOT_AVAILABLE = "55P03";

    /** Opens a connection in autocommit mode. */
    @FunctionalInterface
    interface ConnectionFactory {
        Connection connect() throws SQLException;
    }

    /** Inspects the database in a transaction, before any other connection of this node is admitted. */
    @FunctionalInterface
    interface Initializer {
        void initialize(Connection session) throws SQLException;
    }

    /** Thrown if another node holds the database, or connections of an ended session are still open. */
    static final class InUseException extends SQLException {

        private InUseException(SQLException cause) {
            super("the database is in use by another node or by stale connections", LOCK_NOT_AVAILABLE, cause);
        }
    }

    private final ConnectionFactory connections;
    private final String schema;
    private Connection session;
    private volatile boolean acquired;
    private volatile long sessionToken;

    PostgresNodeLock(ConnectionFactory connections, String schema) {
        this.connections = connections;
        this.schema = schema;
    }

    private static String lockArguments(String schema, int lockId) {
        CRC32 mixed = new CRC32();
        mixed.update(schema.getBytes(StandardCharsets.UTF_8));
        return "(" + (CHNC ^ (int) mixed.getValue()) + ", " + lockId + ")";
    }

    /**
     * Acquires the database, waiting up to five seconds. This node must have no open connections to it.
     *
     * @param initializer runs before other connections are admitted; if it fails, the lock is released
     * @throws InUseException if the wait times out
     */
    synchronized void acquire(Initializer initializer) throws SQLException {
        close();
        Connection fresh = connections.connect();
        try (Statement statement = fresh.createStatement()) {
            statement.execute("set lock_timeout = " + LOCK_TIMEOUT_MILLIS);
            statement.execute("select pg_advisory_lock" + lockArguments(schema, NODE));
            statement.execute("select pg_advisory_lock" + lockArguments(schema, WORK));
            statement.execute("select pg_advisory_unlock" + lockArguments(schema, WORK));
            long number = new SecureRandom().nextLong();
            statement.execute("select pg_advisory_lock(" + number + ")");
            fresh.setAutoCommit(false);
            initializer.initialize(fresh);
            fresh.rollback();
            fresh.setAutoCommit(true);
            sessionToken = number;
            session = fresh;
            acquired = true;
            notifyAll();
        } catch (SQLException e) {
            throw LOCK_NOT_AVAILABLE.equals(e.getSQLState()) ? new InUseException(e) : e;
        } finally {
            if (!acquired) {
                fresh.close();
            }
        }
    }

    /** Returns whether the locking session is still alive. If not, the lock must be acquired again. */
    synchronized boolean isHeld() throws SQLException {
        if (acquired && !session.isValid(VALIDATION_TIMEOUT_SECONDS)) {
            close();
        }
        return acquired;
    }

    /** Waits for the lock to be reacquired, so that callers resume immediately. */
    void awaitAcquired(long millis) throws SQLException {
        if (!acquired) {
            waitForAcquisition(millis);
        }
        if (!acquired) {
            throw new SQLTransientConnectionException("the database is not responding");
        }
    }

    private synchronized void waitForAcquisition(long millis) {
        try {
            if (!acquired) {
                wait(millis);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Admits a new connection if it reached the server on which this node holds its locks. */
    boolean admit(Connection connection) throws SQLException {
        try (Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery("select pg_try_advisory_lock_shared"
                        + lockArguments(schema, WORK) + ", pg_try_advisory_lock_shared(" + sessionToken + ")")) {
            row.next();
            return row.getBoolean(1) && !row.getBoolean(2);
        }
    }

    /**
     * Returns whether a node holds the database. Waits five seconds, because the server ends a stopped node's sessions
     * with a short delay.
     */
    static boolean isInUse(Connection connection, String schema) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute("set lock_timeout = " + LOCK_TIMEOUT_MILLIS);
            statement.execute("select pg_advisory_lock_shared" + lockArguments(schema, NODE));
            return false;
        } catch (SQLException e) {
            if (LOCK_NOT_AVAILABLE.equals(e.getSQLState())) {
                return true;
            }
            throw e;
        }
    }

    @Override
    public synchronized void close() throws SQLException {
        acquired = false;
        if (session != null) {
            session.close();
            session = null;
        }
    }
}
