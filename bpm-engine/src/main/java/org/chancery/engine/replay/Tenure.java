package org.chancery.engine.replay;

import java.sql.SQLException;
import java.util.concurrent.TimeUnit;
import javax.sql.DataSource;
import org.chancery.engine.gate.HeldLeaves;
import org.chancery.engine.image.Schema;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Whether the database is still the one whose marks this node has read. H2 lives and dies with the process. A PostgreSQL
 * server that crashed, or was put back from a backup, lacks what it had said to have committed last; and while this
 * node's session was gone, others may have written. So what it holds is read anew then, and the rest replayed.
 *
 * <p>Used by the keeper's thread, but for {@link #doubt}.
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

    /** @param held what this node believes its database to hold; set right when the database is taken again */
    Tenure(DataSource database, HeldLeaves held, Schema schema) {
        this.database = database;
        this.held = held;
        this.schema = schema;
    }

    /** Something failed or was closed: the next look is a real one. Any thread may call it. */
    void doubt() {
        doubtful = true;
    }

    /** Whether it goes on, as far as was seen within the last second. */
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

    /** Whether the database is away; any thread may ask. */
    boolean isOver() {
        return over;
    }

    /**
     * Begins a new one. The gate is closed, and nothing commits.
     *
     * @throws SQLException if the database still does not answer, or somebody else uses it
     */
    void renew() throws SQLException {
        if (!(database instanceof PostgresPool pool)) {
            return;
        }
        long top = held.top();
        long before = held.missing(0, top);
        // whoever compares would miss what is gone
        pool.takeAgain(session -> {
            SchemaChanges.make(session); // it may be as it was before an upgrade
            held.become(SchemaScripts.held(session, schema));
        });
        over = false;
        LOG.info(
                "The database is back; it lost {} ledger entries, which will be replayed",
                Math.max(0, held.missing(0, top) - before));
    }
}
