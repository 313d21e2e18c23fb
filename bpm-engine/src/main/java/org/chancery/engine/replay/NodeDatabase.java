package org.chancery.engine.replay;

import com.zaxxer.hikari.HikariDataSource;
import com.zaxxer.hikari.pool.HikariPool;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import javax.sql.DataSource;
import org.chancery.engine.EngineConfig;
import org.chancery.engine.EngineException;
import org.chancery.engine.gate.Gate;
import org.chancery.engine.h2.H2Folder;
import org.chancery.engine.h2.H2Pool;
import org.chancery.ledger.LedgerException;

/** Opens a node's H2 or PostgreSQL database. Commits are not synced to disk; lost ones are replayed from the ledger. */
public final class NodeDatabase {

    private static final Duration RETURNING = Duration.ofSeconds(10);
    private static final long RETURNED_MILLIS = 5;

    private NodeDatabase() {}

    /** Opens the database. An H2 database that cannot be opened is moved aside. */
    public static HikariDataSource open(EngineConfig.Database where) {
        return switch (where) {
            case EngineConfig.Database.H2 h2 -> H2Pool.open(h2.folder());
            case EngineConfig.Database.Memory none -> H2Pool.scratch();
            case EngineConfig.Database.Postgres pg -> openServer(pg);
        };
    }

    private static HikariDataSource openServer(EngineConfig.Database.Postgres where) {
        try {
            return PostgresPool.open(where);
        } catch (NodeLock.Taken e) {
            throw new EngineConfig.Database.Unusable(
                    "The database " + where.url() + " is in use by another node and cannot be shared. Nothing was"
                            + " started or changed; stop that node, or configure another database.",
                    e);
        } catch (SQLException | IllegalArgumentException | HikariPool.PoolInitializationException e) {
            throw unusable(where, e);
        }
    }

    private static EngineConfig.Database.Unusable unusable(EngineConfig.Database.Postgres where, Exception why) {
        String clause = String.valueOf(why.getMessage()).replaceFirst("\\.$", ""); // only some driver messages end with a full stop
        return new EngineConfig.Database.Unusable(
                "The database " + where.url() + " cannot be used: " + clause + ". Nothing was started or changed.",
                why);
    }

    /** A prepared database and its gate, which is still closed. */
    public record Ready(HikariDataSource database, Gate gate) {}

    /** Creates the gate for an open database. */
    @FunctionalInterface
    public interface Preparation {
        Gate of(DataSource opened) throws SQLException, InterruptedException;
    }

    /** Opens and prepares a database; H2 files that cannot be read are moved aside, and an empty database is prepared. */
    public static Ready prepare(EngineConfig.Database where, Preparation preparation) {
        try {
            return ready(where, preparation);
        } catch (SQLException e) {
            return switch (where) {
                case EngineConfig.Database.H2 h2 -> prepareAnew(h2, preparation, e);
                case EngineConfig.Database.Memory none -> throw new EngineException.Failed("database in memory", e);
                case EngineConfig.Database.Postgres pg -> throw unusable(pg, e);
            };
        }
    }

    private static Ready prepareAnew(EngineConfig.Database.H2 where, Preparation preparation, SQLException why) {
        try {
            new H2Folder(where.folder()).moveDamagedAside(why);
            return ready(where, preparation);
        } catch (SQLException | IOException e) {
            throw new EngineException.Failed("database: " + e.getMessage(), e);
        }
    }

    /** Closes the database again on any failure. */
    private static Ready ready(EngineConfig.Database where, Preparation preparation) throws SQLException {
        HikariDataSource database = open(where);
        boolean made = false;
        try {
            Ready ready = new Ready(database, preparation.of(database));
            made = true;
            return ready;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new EngineException.Failed("interrupted", e);
        } catch (LedgerException.NoQuorum e) {
            throw new EngineException.NoQuorum(e);
        } finally {
            if (!made) {
                close(database);
            }
        }
    }

    /** Closes the database after its connections are returned. Idempotent. */
    public static void close(HikariDataSource database) {
        if (!database.isClosed()) {
            awaitReturned(database);
            database.close();
        }
    }

    /** Lets active readers finish. */
    private static void awaitReturned(HikariDataSource database) {
        long end = System.nanoTime() + RETURNING.toNanos();
        try {
            while (database.getHikariPoolMXBean().getActiveConnections() > 0 && System.nanoTime() < end) {
                TimeUnit.MILLISECONDS.sleep(RETURNED_MILLIS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
