package org.chancery.engine.recovery;

import com.zaxxer.hikari.HikariDataSource;
import com.zaxxer.hikari.pool.HikariPool;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import javax.sql.DataSource;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.node.EngineConfig;
import org.chancery.engine.gate.CommitGate;
import org.chancery.engine.h2.H2ConnectionPool;
import org.chancery.engine.h2.H2Directory;
import org.chancery.ledger.LedgerException;

/** Opens a node's H2 or PostgreSQL database. Commits are not synced to disk; lost ones are replayed from the ledger. */
public final class NodeDatabase {

    private static final Duration DRAIN_TIMEOUT = Duration.ofSeconds(10);
    private static final long POLL_MILLIS = 5;

    private NodeDatabase() {}

    /** Opens the database. An H2 database that cannot be opened is moved aside. */
    public static HikariDataSource open(EngineConfig.Database config) {
        return switch (config) {
            case EngineConfig.Database.H2 h2 -> H2ConnectionPool.open(h2.directory());
            case EngineConfig.Database.Memory none -> H2ConnectionPool.inMemory();
            case EngineConfig.Database.Postgres pg -> openPostgres(pg);
        };
    }

    private static HikariDataSource openPostgres(EngineConfig.Database.Postgres config) {
        try {
            return PostgresConnectionPool.open(config);
        } catch (PostgresNodeLock.InUseException e) {
            throw new EngineConfig.Database.UnusableException(
                    "The database " + config.url() + " is in use by another node and cannot be shared. Nothing was"
                            + " started or changed; stop that node, or configure another database.",
                    e);
        } catch (SQLException | IllegalArgumentException | HikariPool.PoolInitializationException e) {
            throw unusable(config, e);
        }
    }

    private static EngineConfig.Database.UnusableException unusable(
            EngineConfig.Database.Postgres config, Exception cause) {
        String clause = String.valueOf(cause.getMessage())
                .replaceFirst("\\.$", ""); // only some driver messages end with a full stop
        return new EngineConfig.Database.UnusableException(
                "The database " + config.url() + " cannot be used: " + clause + ". Nothing was started or changed.",
                cause);
    }

    /** A prepared database and its gate, which is still closed. */
    public record Prepared(HikariDataSource database, CommitGate gate) {}

    /** Creates the gate for an open database. */
    @FunctionalInterface
    public interface GateFactory {
        CommitGate create(DataSource opened) throws SQLException, InterruptedException;
    }

    /**
     * Opens and prepares a database; H2 files that cannot be read are moved aside, and an empty database is prepared.
     */
    public static Prepared prepare(EngineConfig.Database config, GateFactory gateFactory) {
        try {
            return openAndPrepare(config, gateFactory);
        } catch (SQLException e) {
            return switch (config) {
                case EngineConfig.Database.H2 h2 -> recreate(h2, gateFactory, e);
                case EngineConfig.Database.Memory none -> throw new EngineException.Failed("database in memory", e);
                case EngineConfig.Database.Postgres pg -> throw unusable(pg, e);
            };
        }
    }

    private static Prepared recreate(EngineConfig.Database.H2 config, GateFactory gateFactory, SQLException cause) {
        try {
            new H2Directory(config.directory()).moveDamagedAside(cause);
            return openAndPrepare(config, gateFactory);
        } catch (SQLException | IOException e) {
            throw new EngineException.Failed("database: " + e.getMessage(), e);
        }
    }

    /** Closes the database again on any failure. */
    private static Prepared openAndPrepare(EngineConfig.Database config, GateFactory gateFactory) throws SQLException {
        HikariDataSource database = open(config);
        boolean succeeded = false;
        try {
            Prepared prepared = new Prepared(database, gateFactory.create(database));
            succeeded = true;
            return prepared;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new EngineException.Failed("interrupted", e);
        } catch (LedgerException.NoQuorum e) {
            throw new EngineException.NoQuorum(e);
        } finally {
            if (!succeeded) {
                close(database);
            }
        }
    }

    /** Sets whether H2 waits for space on a full disk. A node should wait while it runs, but not to start or stop. */
    public static void setWaitForSpace(DataSource database, boolean wait) {
        if (database instanceof H2ConnectionPool h2) {
            h2.setWaitForSpace(wait);
        }
    }

    /** Closes the database after its connections are returned. Idempotent. */
    public static void close(HikariDataSource database) {
        if (!database.isClosed()) {
            awaitReturned(database);
            database.close();
        }
    }

    /** Lets open transactions finish, but waits only for a limited time. */
    public static void awaitReturned(HikariDataSource database) {
        long deadline = System.nanoTime() + DRAIN_TIMEOUT.toNanos();
        try {
            while (database.getHikariPoolMXBean().getActiveConnections() > 0 && System.nanoTime() < deadline) {
                TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
