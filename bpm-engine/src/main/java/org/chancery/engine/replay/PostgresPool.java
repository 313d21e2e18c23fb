package org.chancery.engine.replay;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLTransientConnectionException;
import java.sql.Statement;
import java.util.concurrent.TimeUnit;
import org.chancery.engine.EngineConfig;
import org.chancery.engine.gate.DatabaseAway;
import org.postgresql.ds.PGSimpleDataSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The connection pool for a node's PostgreSQL database, which it uses exclusively ({@link NodeLock}). */
final class PostgresPool extends HikariDataSource {

    private static final Logger LOG = LoggerFactory.getLogger(PostgresPool.class);

    /**
     * Commits are asynchronous, since the ledger is the redo log. Keepalives end a dead client's session within half a
     * minute, which frees its locks for the next node. The lock timeout matches H2's.
     */
    private static final String SESSION = "-c synchronous_commit=off -c lock_timeout=10000 -c tcp_keepalives_idle=10"
            + " -c tcp_keepalives_interval=5 -c tcp_keepalives_count=3";

    /** Long enough for a query that scans a large table. */
    private static final int ANSWER_SECONDS = 60;

    private static final int CONNECTIONS = 24;
    private static final long CONNECTION_MILLIS = 10_000;
    /** Long enough for a server restart, so that callers see only a delay. */
    private static final long AWAY_MILLIS = 3_000;

    private static final long START_SECONDS = 30;
    private static final long AGAIN_MILLIS = 250;

    private final NodeLock lock;

    private PostgresPool(Source source) {
        super(config(source));
        lock = source.lock;
    }

    /**
     * Locks and opens the database. Waits up to 30 seconds for a server that is starting.
     *
     * @throws NodeLock.Taken if another node uses it
     * @throws SQLException if it cannot be opened or is unsuitable ({@link PostgresDemands})
     */
    static PostgresPool open(EngineConfig.Database.Postgres where) throws SQLException {
        Source source = new Source(where);
        takeOnceThere(source.lock);
        boolean opened = false;
        try {
            try (Connection connection = source.getConnection()) {
                PostgresDemands.require(connection);
                makeSchema(connection, where.schema());
            }
            PostgresPool pool = new PostgresPool(source);
            opened = true;
            return pool;
        } finally {
            if (!opened) {
                source.lock.close();
            }
        }
    }

    /** An operator may have created the schema for a user who lacks that privilege. */
    private static void makeSchema(Connection connection, String schema) throws SQLException {
        if (!schema.isEmpty() && connection.getSchema() == null) {
            try (Statement statement = connection.createStatement()) {
                statement.execute("create schema " + statement.enquoteIdentifier(schema, false));
            }
        }
    }

    private static void takeOnceThere(NodeLock lock) throws SQLException {
        long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(START_SECONDS);
        for (boolean told = false; ; told = true) {
            try {
                lock.take(session -> {});
                return;
            } catch (SQLException e) {
                if (DatabaseAway.reason(e).isEmpty() || System.nanoTime() > end) {
                    throw e;
                }
                if (!told) {
                    LOG.info("Waiting for the database: {}", e.getMessage());
                }
                pause(e);
            }
        }
    }

    private static void pause(SQLException last) throws SQLException {
        try {
            TimeUnit.MILLISECONDS.sleep(AGAIN_MILLIS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw last;
        }
    }

    private static HikariConfig config(Source source) {
        HikariConfig config = new HikariConfig();
        config.setDataSource(source);
        config.setAutoCommit(false);
        config.setTransactionIsolation("TRANSACTION_READ_COMMITTED");
        config.setMaximumPoolSize(CONNECTIONS);
        config.setMinimumIdle(2);
        config.setConnectionTimeout(CONNECTION_MILLIS);
        config.setPoolName("database");
        return config;
    }

    /** Fails sooner than the pool timeout if the database is known to be down. */
    @Override
    public Connection getConnection() throws SQLException {
        lock.awaitTaken(AWAY_MILLIS);
        return super.getConnection();
    }

    /** Returns whether the lock has been held continuously. Stays {@code false} until it is reacquired. */
    boolean isOurs() throws SQLException {
        return lock.isHeld();
    }

    /**
     * Reacquires the lock after an outage. Old connections are closed when they are returned.
     *
     * @param first runs before any new connection is handed out
     */
    void takeAgain(NodeLock.First first) throws SQLException {
        getHikariPoolMXBean().softEvictConnections();
        lock.take(first);
    }

    @Override
    public void close() {
        super.close();
        try {
            lock.close();
        } catch (SQLException e) {
            LOG.info("The lock session was not closed cleanly; the server will end it: {}", e.getMessage());
        }
    }

    /** Creates the pool's connections. Settings in the JDBC URL apply, except those that correctness depends on. */
    private static final class Source extends PGSimpleDataSource {

        private static final long serialVersionUID = 1;

        private final transient NodeLock lock;

        Source(EngineConfig.Database.Postgres where) {
            lock = new NodeLock(super::getConnection, where.schema());
            setUrl(where.url());
            setUser(where.user());
            setPassword(where.password());
            setApplicationName("chancery");
            setTcpKeepAlive(true);
            setLogServerErrorDetail(false); // error details quote row data
            if (getSocketTimeout() == 0) {
                setSocketTimeout(ANSWER_SECONDS);
            }
            setOptions(SESSION);
            setReWriteBatchedInserts(false); // rewriting loses the update count of each statement
        }

        @Override
        public Connection getConnection() throws SQLException {
            lock.awaitTaken(CONNECTION_MILLIS);
            Connection connection = super.getConnection();
            boolean admitted = false;
            try {
                admitted = lock.admits(connection);
            } finally {
                if (!admitted) {
                    connection.close();
                }
            }
            if (!admitted) {
                throw new SQLTransientConnectionException("this node does not currently hold the database lock");
            }
            return connection;
        }
    }
}
