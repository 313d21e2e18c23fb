package org.chancery.engine.replay;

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
final class NodeLock implements AutoCloseable {

    /**
     * The first advisory lock key: ASCII "CHNC", mixed with the shard's schema name. The second key selects the lock.
     */
    private static final int CHNC = 1128812099;

    private static final int NODE = 1;
    private static final int WORK = 2;
    private static final int PATIENCE_MILLIS = 5_000;
    private static final int ANSWER_SECONDS = 5;
    private static final String LOCK_NOT_AVAILABLE = "55P03";

    /** Opens a connection in autocommit mode. */
    @FunctionalInterface
    interface Opening {
        Connection connect() throws SQLException;
    }

    /** Inspects the database in a transaction, before any other connection of this node is admitted. */
    @FunctionalInterface
    interface First {
        void look(Connection session) throws SQLException;
    }

    /** Thrown if another node holds the database, or connections of an ended session are still open. */
    static final class Taken extends SQLException {
        private static final long serialVersionUID = 1;

        private Taken(SQLException cause) {
            super("the database is in use by another node or by stale connections", LOCK_NOT_AVAILABLE, cause);
        }
    }

    private final Opening opening;
    private final String schema;
    private Connection session;
    private volatile boolean taken;
    private volatile long drawn;

    NodeLock(Opening opening, String schema) {
        this.opening = opening;
        this.schema = schema;
    }

    private static String lock(String schema, int which) {
        CRC32 mixed = new CRC32();
        mixed.update(schema.getBytes(StandardCharsets.UTF_8));
        return "(" + (CHNC ^ (int) mixed.getValue()) + ", " + which + ")";
    }

    /**
     * Acquires the database, waiting up to five seconds. This node must have no open connections to it.
     *
     * @param first runs before other connections are admitted; if it fails, the lock is released
     * @throws Taken if the wait times out
     */
    synchronized void take(First first) throws SQLException {
        close();
        Connection fresh = opening.connect();
        try (Statement statement = fresh.createStatement()) {
            statement.execute("set lock_timeout = " + PATIENCE_MILLIS);
            statement.execute("select pg_advisory_lock" + lock(schema, NODE));
            statement.execute("select pg_advisory_lock" + lock(schema, WORK));
            statement.execute("select pg_advisory_unlock" + lock(schema, WORK));
            long number = new SecureRandom().nextLong();
            statement.execute("select pg_advisory_lock(" + number + ")");
            fresh.setAutoCommit(false);
            first.look(fresh);
            fresh.rollback();
            fresh.setAutoCommit(true);
            drawn = number;
            session = fresh;
            taken = true;
            notifyAll();
        } catch (SQLException e) {
            throw LOCK_NOT_AVAILABLE.equals(e.getSQLState()) ? new Taken(e) : e;
        } finally {
            if (!taken) {
                fresh.close();
            }
        }
    }

    /** Returns whether the locking session is still alive. If not, the lock must be acquired again. */
    synchronized boolean isHeld() throws SQLException {
        if (taken && !session.isValid(ANSWER_SECONDS)) {
            close();
        }
        return taken;
    }

    /** Waits for the lock to be reacquired, so that callers resume immediately. */
    void awaitTaken(long millis) throws SQLException {
        if (!taken) {
            rest(millis);
        }
        if (!taken) {
            throw new SQLTransientConnectionException("the database is not responding");
        }
    }

    private synchronized void rest(long millis) {
        try {
            if (!taken) {
                wait(millis);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Admits a new connection if it reached the server on which this node holds its locks. */
    boolean admits(Connection connection) throws SQLException {
        try (Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery("select pg_try_advisory_lock_shared" + lock(schema, WORK)
                        + ", pg_try_advisory_lock_shared(" + drawn + ")")) {
            row.next();
            return row.getBoolean(1) && !row.getBoolean(2);
        }
    }

    /**
     * Returns whether a node holds the database. Waits five seconds, because the server ends a stopped node's sessions
     * with a short delay.
     */
    static boolean isTaken(Connection connection, String schema) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute("set lock_timeout = " + PATIENCE_MILLIS);
            statement.execute("select pg_advisory_lock_shared" + lock(schema, NODE));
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
        taken = false;
        if (session != null) {
            session.close();
            session = null;
        }
    }
}
