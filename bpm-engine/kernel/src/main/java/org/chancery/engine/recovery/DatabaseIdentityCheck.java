package org.chancery.engine.recovery;

import java.sql.SQLException;
import java.util.concurrent.TimeUnit;
import javax.sql.DataSource;
import org.chancery.engine.gate.AppliedLeafSet;
import org.chancery.engine.rowimage.GatedSchema;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Verifies that the database is still the one whose leaf markers this node loaded. Embedded H2 always is. A PostgreSQL
 * server may lose acknowledged commits in a crash or restore, and others may write to it while this node's session is
 * down. The markers are then reloaded and missing leaves replayed.
 *
 * <p>Confined to the recovery thread, except {@link #invalidate}.
 */
final class DatabaseIdentityCheck {

    private static final Logger LOG = LoggerFactory.getLogger(DatabaseIdentityCheck.class);
    private static final long CHECK_INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final DataSource database;
    private final AppliedLeafSet applied;
    private final GatedSchema schema;
    private volatile boolean recheck;
    private volatile boolean disconnected;
    private long lastChecked = System.nanoTime();

    /** @param applied the cached set of applied leaves; reloaded on reconnection */
    DatabaseIdentityCheck(DataSource database, AppliedLeafSet applied, GatedSchema schema) {
        this.database = database;
        this.applied = applied;
        this.schema = schema;
    }

    /** Forces a check on the next call, after a failure or gate closure. Thread-safe. */
    void invalidate() {
        recheck = true;
    }

    /** Returns whether the session is uninterrupted. The result is cached for a second. */
    boolean verify() throws SQLException {
        if (!(database instanceof PostgresConnectionPool pool)
                || !disconnected && !recheck && System.nanoTime() - lastChecked < CHECK_INTERVAL_NANOS) {
            return true;
        }
        recheck = false;
        lastChecked = System.nanoTime();
        if (!disconnected && !pool.isLockHeld()) {
            disconnected = true;
            LOG.warn("The database is unreachable or was replaced; this node rejects writes until it reconnects."
                    + " Nothing is lost");
        }
        return !disconnected;
    }

    /** Returns whether the database is unavailable. Thread-safe. */
    boolean isDisconnected() {
        return disconnected;
    }

    /**
     * Reacquires the database and reloads its markers. The gate must be closed, with no commits in flight.
     *
     * @throws SQLException if the database is still unreachable or used by another node
     */
    void reconnect() throws SQLException {
        if (!(database instanceof PostgresConnectionPool pool)) {
            return;
        }
        long top = applied.upperBound();
        long before = applied.countMissing(0, top);
        // reload before admitting connections, or the integrity scan would report the lost leaves
        pool.reacquire(session -> {
            SchemaMigrator.migrate(session); // it may have been restored from before an upgrade
            applied.replaceWith(SchemaInstaller.loadAppliedOrClear(session, schema));
        });
        disconnected = false;
        LOG.info(
                "The database is back; it lost {} ledger entries, which will be replayed",
                Math.max(0, applied.countMissing(0, top) - before));
    }
}
