package org.chancery.engine.replay;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Clock;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import javax.sql.DataSource;
import org.chancery.engine.gate.Gate;
import org.chancery.engine.gate.GateSteps;
import org.chancery.engine.gate.HeldLeaves;
import org.chancery.engine.gate.LeafMarks;
import org.chancery.engine.gate.VersionInForce;
import org.chancery.engine.image.RowImage;
import org.chancery.engine.image.Schema;
import org.chancery.engine.image.SchemaVersions;
import org.chancery.ledger.Committed;
import org.chancery.ledger.Entry;
import org.chancery.ledger.Ledger;
import org.chancery.ledger.LedgerException;
import org.chancery.ledger.NodeKey;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Prepares a database for the commit gate. An empty log starts with a genesis record, which contains all rows created
 * with the schema. A database that lacks this record is cleared and replayed from the start.
 */
public final class Genesis {

    private static final Logger LOG = LoggerFactory.getLogger(Genesis.class);
    private static final long POLL_MILLIS = 50;

    private final SchemaScripts scripts;
    private final Optional<NodeKey> key;
    private final int version;

    /** For a node that does not sign its records. */
    public Genesis(SchemaScripts scripts) {
        this(scripts, Optional.empty(), SchemaVersions.SHIPPED.newest());
    }

    /**
     * @param key the key that signs all of the node's records
     * @param version the schema version for a new log
     */
    public Genesis(SchemaScripts scripts, Optional<NodeKey> key, int version) {
        this.scripts = scripts;
        this.key = key;
        this.version = version;
    }

    /**
     * Creates the schema if it is missing and ensures that the log has a genesis record.
     *
     * @param patienceMillis the maximum wait for a leader if the log is empty
     * @return a closed gate for the database
     * @throws LedgerException.NoQuorum if the log is empty and no leader is elected in time
     */
    public Gate prepare(
            String node, DataSource database, Ledger ledger, Clock clock, GateSteps steps, long patienceMillis)
            throws SQLException, InterruptedException {
        try (Connection connection = database.getConnection()) {
            if (connection.getAutoCommit()) {
                connection.setAutoCommit(false);
            }
            if (SchemaScripts.exists(connection)) {
                SchemaChanges.make(connection);
                scripts.requireOwn(connection);
            } else {
                scripts.create(connection);
            }
            Schema schema = Schema.load(connection);
            HeldLeaves held = HeldLeaves.load(connection);
            connection.commit();
            Gate gate = new Gate(node, key, ledger, clock, steps, schema, held);
            if (!held.has(0)) {
                begin(connection, gate, ledger, patienceMillis);
            }
            return gate;
        }
    }

    private void begin(Connection connection, Gate gate, Ledger ledger, long patienceMillis)
            throws SQLException, InterruptedException {
        long end = System.nanoTime() + patienceMillis * 1_000_000;
        if (awaitBeginning(ledger, end).isEmpty()) {
            LOG.info(
                    "The database is empty and will be rebuilt from the ledger's {} leaves",
                    ledger.head().size());
            empty(connection, gate);
            return;
        }
        Optional<Map<String, Object>> raised = VersionInForce.raise(connection, version);
        List<RowImage> rows = SchemaScripts.rows(connection, gate.schema());
        Optional<Committed> leaf = append(ledger, term -> gate.records().genesis(rows, raised, term), end);
        if (leaf.isEmpty() || leaf.get().index() != 0) {
            empty(connection, gate);
            return;
        }
        LeafMarks.insert(connection, leaf.get(), "genesis", List.of());
        connection.commit();
        gate.held().add(0);
    }

    /**
     * Appends with retries, since leadership may change. Retries within a term reuse the entry, so it is deduplicated.
     *
     * @return empty if the log got its first record without this call receiving an acknowledgement
     */
    private static Optional<Committed> append(Ledger ledger, Function<Long, Entry> inTerm, long end)
            throws InterruptedException {
        Map<Long, Entry> entries = new HashMap<>();
        while (true) {
            try {
                return awaitBeginning(ledger, end)
                        .map(term -> ledger.append(entries.computeIfAbsent(term, inTerm), term));
            } catch (LedgerException.NoQuorum | LedgerException.StaleTerm | LedgerException.UnknownOutcome e) {
                if (System.nanoTime() > end) {
                    throw e;
                }
                Thread.sleep(POLL_MILLIS);
            }
        }
    }

    /** Also discards any markers of later leaves. */
    private static void empty(Connection connection, Gate gate) throws SQLException {
        SchemaScripts.empty(connection, gate.schema());
        gate.held().become(new HeldLeaves());
    }

    /** Returns the term in which to write the genesis record; empty if the log already has one. */
    private static Optional<Long> awaitBeginning(Ledger ledger, long end) throws InterruptedException {
        while (ledger.head().size() == 0) {
            Optional<Long> term = ledger.writableTerm();
            // Recheck: a writable node has applied all entries, so only now is an empty log conclusive.
            if (term.isPresent() && ledger.head().size() == 0) {
                return term;
            }
            if (System.nanoTime() > end) {
                throw new LedgerException.NoQuorum("the log is empty and no leader was found");
            }
            Thread.sleep(POLL_MILLIS);
        }
        return Optional.empty();
    }
}
