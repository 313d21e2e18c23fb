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

/** The connections of a node to its PostgreSQL database, which it has to itself ({@link NodeLock}). */
final class PostgresPool extends HikariDataSource {

    private static final Logger LOG = LoggerFactory.getLogger(PostgresPool.class);

    /**
     * Commits wait for no disk, since the ledger is the log. A session whose client's machine is gone ends within half a
     * minute, so that its locks do not keep the next node out. Who waits for a row gives up as on H2.
     */
    private static final String SESSION = "-c synchronous_commit=off -c lock_timeout=10000 -c tcp_keepalives_idle=10"
            + " -c tcp_keepalives_interval=5 -c tcp_keepalives_count=3";

    /** For one answer of the server, which may have to read a large table first. */
    private static final int ANSWER_SECONDS = 60;

    private static final int CONNECTIONS = 24;
    private static final long CONNECTION_MILLIS = 10_000;
    /** A server that is restarted is back by then, and whoever asked noticed no more than a wait. */
    private static final long AWAY_MILLIS = 3_000;

    private static final long START_SECONDS = 30;
    private static final long AGAIN_MILLIS = 250;

    private final NodeLock lock;

    private PostgresPool(Source source) {
        super(config(source));
        lock = source.lock;
    }

    /**
     * Takes the database for this node and opens it; waits half a minute for a server that is starting.
     *
     * @throws NodeLock.Taken if another node has it
     * @throws SQLException if it cannot be opened, or will not do ({@link PostgresDemands})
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

    /** Only one that is missing: an operator may have made it for a user who may make none. */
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

    /** Where the database is known to be away, nobody waits for it as long as for a connection on a busy day. */
    @Override
    public Connection getConnection() throws SQLException {
        lock.awaitTaken(AWAY_MILLIS);
        return super.getConnection();
    }

    /** Whether this node has had the database without a break; false for good until it is taken again. */
    boolean isOurs() throws SQLException {
        return lock.isHeld();
    }

    /**
     * Takes the database again after a break. Connections of before are closed as soon as they are given back.
     *
     * @param first done before anybody gets a new one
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

    /** Makes the pool's connections. What the operator's address says stands, but for what our promises rest on. */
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
            setLogServerErrorDetail(false); // it quotes rows
            if (getSocketTimeout() == 0) {
                setSocketTimeout(ANSWER_SECONDS);
            }
            setOptions(SESSION);
            setReWriteBatchedInserts(false); // it hides which statement of a batch found its row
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
