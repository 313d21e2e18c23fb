package org.chancery.engine.replay;

import java.sql.SQLException;
import java.util.concurrent.TimeUnit;
import javax.sql.DataSource;
import org.chancery.engine.gate.HeldLeaves;
import org.chancery.engine.image.Schema;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Verifies that the database is still the one whose leaf markers this node loaded. Embedded H2 always is. A PostgreSQL
 * server may lose acknowledged commits in a crash or restore, and others may write to it while this node's session is
 * down. The markers are then reloaded and missing leaves replayed.
 *
 * <p>Confined to the recovery thread, except {@link #doubt}.
 */
final class Tenure {

    private static final Logger LOG = LoggerFactory.getLogger(Tenure.class);
    private static final long EACH_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final DataSource database;
    private final HeldLeaves held;
    private final Schema schema;
    private volatile boolean doubtful;
    private volatile boolean over;
    private long looked = System.nanoTime();

    /** @param held the cached set of applied leaves; reloaded on reconnection */
    Tenure(DataSource database, HeldLeaves held, Schema schema) {
        this.database = database;
        this.held = held;
        this.schema = schema;
    }

    /** Forces a check on the next call, after a failure or gate closure. Thread-safe. */
    void doubt() {
        doubtful = true;
    }

    /** Returns whether the session is uninterrupted. The result is cached for a second. */
    boolean lasts() throws SQLException {
        if (!(database instanceof PostgresPool pool) || !over && !doubtful && System.nanoTime() - looked < EACH_NANOS) {
            return true;
        }
        doubtful = false;
        looked = System.nanoTime();
        if (!over && !pool.isOurs()) {
            over = true;
            LOG.warn("The database is unreachable or was replaced; this node rejects writes until it reconnects."
                    + " Nothing is lost");
        }
        return !over;
    }

    /** Returns whether the database is unavailable. Thread-safe. */
    boolean isOver() {
        return over;
    }

    /**
     * Reacquires the database and reloads its markers. The gate must be closed, with no commits in flight.
     *
     * @throws SQLException if the database is still unreachable or used by another node
     */
    void renew() throws SQLException {
        if (!(database instanceof PostgresPool pool)) {
            return;
        }
        long top = held.top();
        long before = held.missing(0, top);
        // reload before admitting connections, or the integrity scan would report the lost leaves
        pool.takeAgain(session -> {
            SchemaChanges.make(session); // it may have been restored from before an upgrade
            held.become(SchemaScripts.held(session, schema));
        });
        over = false;
        LOG.info(
                "The database is back; it lost {} ledger entries, which will be replayed",
                Math.max(0, held.missing(0, top) - before));
    }
}
