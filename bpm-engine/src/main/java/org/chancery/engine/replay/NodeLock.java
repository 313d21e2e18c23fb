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
 * Gives a PostgreSQL database to one node: advisory locks of a session of its own, which the server takes back when that
 * session ends, however it ends. Each connection that works there holds a lock too, so the database is free only when
 * nothing of the last node, or of this one before it lost its session, can still commit.
 *
 * <p>What a server that crashed had not written yet is gone ({@code synchronous_commit} is off), so a connection made
 * after that must not be used before its marks were read anew. It is told by a third lock, whose number is drawn anew
 * each time: where nobody holds that one, the session has ended or the server is another.
 *
 * <p>Thread-safe. A pooler that shares sessions between transactions breaks all of this.
 */
final class NodeLock implements AutoCloseable {

    /** Advisory locks are numbers: these four letters, mixed with a further shard's schema, then which one. */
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

    /** Looks at the database, in a transaction, before anybody else of this node may. */
    @FunctionalInterface
    interface First {
        void look(Connection session) throws SQLException;
    }

    /** Another node has the database, or connections of a session that ended still work there. */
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
     * Takes the database, which no connection of this node may be using, or waits for it for five seconds.
     *
     * @param first done before other connections are admitted; if it fails, the database was not taken
     * @throws Taken if others had it all that time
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

    /** Whether the session that holds the locks still answers; once it does not, the database has to be taken again. */
    synchronized boolean isHeld() throws SQLException {
        if (taken && !session.isValid(ANSWER_SECONDS)) {
            close();
        }
        return taken;
    }

    /** Waits a while for the database to be taken again, so that whoever wants to work there goes on at once. */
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

    /** Whether a new connection reached the server on which this node holds its locks; it may work there then. */
    boolean admits(Connection connection) throws SQLException {
        try (Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery("select pg_try_advisory_lock_shared" + lock(schema, WORK)
                        + ", pg_try_advisory_lock_shared(" + drawn + ")")) {
            row.next();
            return row.getBoolean(1) && !row.getBoolean(2);
        }
    }

    /**
     * Whether some node has the database that a connection leads to, and keeps it for five seconds: the server ends the
     * sessions of a node a moment after the node has.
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
