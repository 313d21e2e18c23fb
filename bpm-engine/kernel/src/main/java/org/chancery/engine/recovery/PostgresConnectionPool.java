package org.chancery.engine.recovery;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLTransientConnectionException;
import java.sql.Statement;
import java.util.concurrent.TimeUnit;
import org.chancery.engine.api.node.EngineConfig;
import org.chancery.engine.spi.sql.DatabaseOutageClassifier;
import org.postgresql.ds.PGSimpleDataSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The connection pool for a node's PostgreSQL database, which it uses exclusively ({@link PostgresNodeLock}). */
final class PostgresConnectionPool extends HikariDataSource {

    private static final Logger LOG = LoggerFactory.getLogger(PostgresConnectionPool.class);

    /**
     * Commits are asynchronous, since the ledger is the redo log. Keepalives end a dead client's session within half a
     * minute, which frees its locks for the next node. The lock timeout matches H2's.
     */
    private static final String SESSION_OPTIONS =
            "-c synchronous_commit=off -c lock_timeout=10000 -c tcp_keepalives_idle=10"
                    + " -c tcp_keepalives_interval=5 -c tcp_keepalives_count=3";

    /** Long enough for a query that scans a large table. */
    private static final int SOCKET_TIMEOUT_SECONDS = 60;

    private static final int CONNECTIONS = 24;
    private static final long CONNECTION_TIMEOUT_MILLIS = 10_000;
    /** Long enough for a server restart, so that callers see only a delay. */
    private static final long OUTAGE_WAIT_MILLIS = 3_000;

    private static final long STARTUP_TIMEOUT_SECONDS = 30;
    private static final long RETRY_DELAY_MILLIS = 250;

    private final PostgresNodeLock lock;

    private PostgresConnectionPool(LockingDataSource source) {
        super(config(source));
        lock = source.lock;
    }

    /**
     * Locks and opens the database. Waits up to 30 seconds for a server that is starting.
     *
     * @throws PostgresNodeLock.InUseException if another node uses it
     * @throws SQLException if it cannot be opened or is unsuitable ({@link PostgresRequirements})
     */
    static PostgresConnectionPool open(EngineConfig.Database.Postgres settings) throws SQLException {
        LockingDataSource source = new LockingDataSource(settings);
        acquireWithRetry(source.lock);
        boolean opened = false;
        try {
            try (Connection connection = source.getConnection()) {
                PostgresRequirements.check(connection);
                createSchemaIfMissing(connection, settings.schema());
            }
            PostgresConnectionPool pool = new PostgresConnectionPool(source);
            opened = true;
            return pool;
        } finally {
            if (!opened) {
                source.lock.close();
            }
        }
    }

    /** An operator may have created the schema for a user who lacks that privilege. */
    private static void createSchemaIfMissing(Connection connection, String schema) throws SQLException {
        if (!schema.isEmpty() && connection.getSchema() == null) {
            try (Statement statement = connection.createStatement()) {
                statement.execute("create schema " + statement.enquoteIdentifier(schema, false));
            }
        }
    }

    private static void acquireWithRetry(PostgresNodeLock lock) throws SQLException {
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(STARTUP_TIMEOUT_SECONDS);
        for (boolean logged = false; ; logged = true) {
            try {
                lock.acquire(session -> {});
                return;
            } catch (SQLException e) {
                if (DatabaseOutageClassifier.classify(e).isEmpty() || System.nanoTime() > deadline) {
                    throw e;
                }
                if (!logged) {
                    LOG.info("Waiting for the database: {}", e.getMessage());
                }
                sleepBeforeRetry(e);
            }
        }
    }

    private static void sleepBeforeRetry(SQLException last) throws SQLException {
        try {
            TimeUnit.MILLISECONDS.sleep(RETRY_DELAY_MILLIS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw last;
        }
    }

    private static HikariConfig config(LockingDataSource source) {
        HikariConfig config = new HikariConfig();
        config.setDataSource(source);
        config.setAutoCommit(false);
        config.setTransactionIsolation("TRANSACTION_READ_COMMITTED");
        config.setMaximumPoolSize(CONNECTIONS);
        config.setMinimumIdle(2);
        config.setConnectionTimeout(CONNECTION_TIMEOUT_MILLIS);
        config.setPoolName("database");
        return config;
    }

    /** Fails sooner than the pool timeout if the database is known to be down. */
    @Override
    public Connection getConnection() throws SQLException {
        lock.awaitAcquired(OUTAGE_WAIT_MILLIS);
        return super.getConnection();
    }

    /** Returns whether the lock has been held continuously. Stays {@code false} until it is reacquired. */
    boolean isLockHeld() throws SQLException {
        return lock.isHeld();
    }

    /**
     * Reacquires the lock after an outage. Old connections are closed when they are returned.
     *
     * @param initializer runs before any new connection is handed out
     */
    void reacquire(PostgresNodeLock.Initializer initializer) throws SQLException {
        getHikariPoolMXBean().softEvictConnections();
        lock.acquire(initializer);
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
    private static final class LockingDataSource extends PGSimpleDataSource {

        private final transient PostgresNodeLock lock;

        LockingDataSource(EngineConfig.Database.Postgres settings) {
            lock = new PostgresNodeLock(super::getConnection, settings.schema());
            setUrl(settings.url());
            setUser(settings.user());
            setPassword(settings.password());
            setApplicationName("chancery");
            setTcpKeepAlive(true);
            setLogServerErrorDetail(false); // error details quote row data
            if (getSocketTimeout() == 0) {
                setSocketTimeout(SOCKET_TIMEOUT_SECONDS);
            }
            setOptions(SESSION_OPTIONS);
            setReWriteBatchedInserts(false); // rewriting loses the update count of each statement
        }

        @Override
        public Connection getConnection() throws SQLException {
            lock.awaitAcquired(CONNECTION_TIMEOUT_MILLIS);
            Connection connection = super.getConnection();
            boolean admitted = false;
            try {
                admitted = lock.admit(connection);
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
