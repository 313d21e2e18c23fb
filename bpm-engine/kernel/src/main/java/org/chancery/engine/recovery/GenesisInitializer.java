package org.chancery.engine.recovery;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Clock;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import javax.sql.DataSource;
import org.chancery.engine.gate.ActiveSchemaVersion;
import org.chancery.engine.gate.AppliedLeafSet;
import org.chancery.engine.gate.CommitFailpoints;
import org.chancery.engine.gate.CommitGate;
import org.chancery.engine.gate.LeafMarkerRepository;
import org.chancery.engine.rowimage.GatedSchema;
import org.chancery.engine.rowimage.RowImage;
import org.chancery.engine.rowimage.SchemaModules;
import org.chancery.ledger.AppendResult;
import org.chancery.ledger.Ledger;
import org.chancery.ledger.LedgerEntry;
import org.chancery.ledger.LedgerException;
import org.chancery.ledger.proof.NodeSigningKey;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Prepares a database for the commit gate. An empty log starts with a genesis record, which contains all rows created
 * with the schema. A database that lacks this record is cleared and replayed from the start.
 */
public final class GenesisInitializer {

    private static final Logger LOG = LoggerFactory.getLogger(GenesisInitializer.class);
    private static final long POLL_MILLIS = 50;

    private final SchemaInstaller scripts;
    private final Optional<NodeSigningKey> key;
    private final Map<String, Integer> versions;

    /** For a node that does not sign its records. */
    public GenesisInitializer(SchemaInstaller scripts) {
        this(scripts, Optional.empty(), SchemaModules.latestVersions());
    }

    /**
     * @param key the key that signs all of the node's records
     * @param versions the modules of a new log, and their schema versions
     */
    public GenesisInitializer(SchemaInstaller scripts, Optional<NodeSigningKey> key, Map<String, Integer> versions) {
        this.scripts = scripts;
        this.key = key;
        this.versions = versions;
    }

    /**
     * Creates the schema if it is missing and ensures that the log has a genesis record.
     *
     * @param timeoutMillis the maximum wait for a leader if the log is empty
     * @return a closed gate for the database
     * @throws LedgerException.NoQuorum if the log is empty and no leader is elected in time
     */
    public CommitGate prepare(
            String node,
            DataSource database,
            Ledger ledger,
            Clock clock,
            CommitFailpoints failpoints,
            long timeoutMillis)
            throws SQLException, InterruptedException {
        try (Connection connection = database.getConnection()) {
            if (connection.getAutoCommit()) {
                connection.setAutoCommit(false);
            }
            if (SchemaInstaller.exists(connection)) {
                SchemaMigrator.migrate(connection);
                scripts.requireExpectedSchema(connection);
            } else {
                scripts.create(connection);
            }
            GatedSchema schema = GatedSchema.load(connection);
            AppliedLeafSet applied = AppliedLeafSet.load(connection);
            connection.commit();
            CommitGate gate = new CommitGate(node, key, ledger, clock, failpoints, schema, applied);
            if (!applied.contains(0)) {
                initialize(connection, gate, ledger, timeoutMillis);
            }
            return gate;
        }
    }

    private void initialize(Connection connection, CommitGate gate, Ledger ledger, long timeoutMillis)
            throws SQLException, InterruptedException {
        long deadline = System.nanoTime() + timeoutMillis * 1_000_000;
        if (awaitGenesisTerm(ledger, deadline).isEmpty()) {
            LOG.info(
                    "The database is empty and will be rebuilt from the ledger's {} leaves",
                    ledger.head().size());
            clearDatabase(connection, gate);
            return;
        }
        List<Map<String, Object>> modules = ActiveSchemaVersion.initialize(connection, versions);
        List<RowImage> rows = SchemaInstaller.readAllRows(connection, gate.schema());
        Optional<AppendResult> leaf =
                append(ledger, term -> gate.records().createGenesis(rows, modules, term), deadline);
        if (leaf.isEmpty() || leaf.get().index() != 0) {
            clearDatabase(connection, gate);
            return;
        }
        LeafMarkerRepository.insert(connection, leaf.get(), "genesis", List.of());
        connection.commit();
        gate.appliedLeaves().add(0);
    }

    /**
     * Appends with retries, since leadership may change. Retries within a term reuse the entry, so it is deduplicated.
     *
     * @return empty if the log got its first record without this call receiving an acknowledgement
     */
    private static Optional<AppendResult> append(Ledger ledger, Function<Long, LedgerEntry> entryForTerm, long deadline)
            throws InterruptedException {
        Map<Long, LedgerEntry> entries = new HashMap<>();
        while (true) {
            try {
                return awaitGenesisTerm(ledger, deadline)
                        .map(term -> ledger.append(entries.computeIfAbsent(term, entryForTerm), term));
            } catch (LedgerException.NoQuorum | LedgerException.StaleTerm | LedgerException.UnknownOutcome e) {
                if (System.nanoTime() > deadline) {
                    throw e;
                }
                Thread.sleep(POLL_MILLIS);
            }
        }
    }

    /** Also discards any markers of later leaves. */
    private static void clearDatabase(Connection connection, CommitGate gate) throws SQLException {
        SchemaInstaller.clear(connection, gate.schema());
        gate.appliedLeaves().replaceWith(new AppliedLeafSet());
    }

    /** Returns the term in which to write the genesis record; empty if the log already has one. */
    private static Optional<Long> awaitGenesisTerm(Ledger ledger, long deadline) throws InterruptedException {
        while (ledger.head().size() == 0) {
            Optional<Long> term = ledger.writableTerm();
            // Recheck: a writable node has applied all entries, so only now is an empty log conclusive.
            if (term.isPresent() && ledger.head().size() == 0) {
                return term;
            }
            if (System.nanoTime() > deadline) {
                throw new LedgerException.NoQuorum("the log is empty and no leader was found");
            }
            Thread.sleep(POLL_MILLIS);
        }
        return Optional.empty();
    }
}
