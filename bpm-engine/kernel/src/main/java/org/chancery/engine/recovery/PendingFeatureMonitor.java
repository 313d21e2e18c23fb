package org.chancery.engine.recovery;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import javax.sql.DataSource;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.StartupException;
import org.chancery.engine.api.module.EngineModules;
import org.chancery.engine.gate.ActiveSchemaVersion;
import org.chancery.engine.gate.CommitGate;
import org.chancery.engine.rowimage.SchemaModules;
import org.chancery.engine.rowimage.SchemaVersions;
import org.chancery.ledger.Ledger;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tells {@link EngineModules} which listed features the main ledger has not enabled yet, and when it does. It reads new
 * leaves rather than the database, because it runs on threads that already hold a connection. Thread-safe.
 */
public final class PendingFeatureMonitor {

    private static final Logger LOG = LoggerFactory.getLogger(PendingFeatureMonitor.class);

    private final Ledger ledger;
    private final CommitGate gate;
    private final Set<String> pending = new TreeSet<>();
    private long nextLeaf;

    private PendingFeatureMonitor(Ledger ledger, CommitGate gate) {
        this.ledger = ledger;
        this.gate = gate;
        this.nextLeaf = gate.appliedLeaves().watermark();
    }

    /**
     * Checks a database that may have been loaded from a snapshot, which skips the records that enable features.
     *
     * @throws StartupException if this node lacks an enabled feature or an active version
     */
    public static void requireSupported(DataSource database) {
        Map<String, Integer> active = readActive(database);
        ActiveSchemaVersion.requireListed(active.keySet());
        active.forEach((module, version) -> {
            if (version > SchemaVersions.of(module).latest()) {
                throw new StartupException("The ledger uses version " + version + " of the schema of " + module
                        + ". Nothing is damaged or lost; start the release that the other nodes run.");
            }
        });
    }

    /**
     * Starts monitoring the main shard, once its database has caught up.
     *
     * @return whether any feature is pending
     * @throws StartupException if the database lacks a feature that the ledger has enabled
     */
    public static boolean start(Ledger ledger, CommitGate gate, DataSource database) {
        PendingFeatureMonitor monitor = new PendingFeatureMonitor(ledger, gate);
        monitor.pending.addAll(SchemaModules.latestVersions().keySet());
        monitor.pending.removeAll(readActive(database).keySet());
        monitor.requireNeverEnabled();
        EngineModules.setPending(monitor.pending);
        if (monitor.pending.isEmpty()) {
            return false;
        }
        if (ledger.messaging().isPresent()) {
            LOG.warn(
                    "These features stay off until all nodes list them and two administrators enable them: {}",
                    String.join(", ", monitor.pending));
        }
        gate.onChange(monitor::readNewLeaves);
        monitor.readNewLeaves();
        return true;
    }

    /**
     * A pending feature enforces no rules, so only the ledger may say that it is pending. This reads the whole ledger,
     * but only at a start between listing a feature and enabling it.
     */
    private void requireNeverEnabled() {
        for (long leaf = 0; leaf < nextLeaf && !pending.isEmpty(); leaf++) {
            for (String module : LeafImageDecoder.readUpgradedModules(ledger.leaf(leaf))) {
                if (pending.contains(module)) {
                    throw new StartupException("Leaf " + leaf + " of the ledger enables the feature " + module
                            + ", but the database does not, so it was edited. The ledger is not damaged; run"
                            + " 'chancery repair' and start again.");
                }
            }
        }
    }

    private static Map<String, Integer> readActive(DataSource database) {
        try (Connection connection = database.getConnection()) {
            Map<String, Integer> active = ActiveSchemaVersion.all(connection);
            connection.rollback();
            return active;
        } catch (SQLException e) {
            throw new EngineException.Failed("database: " + e.getMessage(), e);
        }
    }

    private synchronized void readNewLeaves() {
        long end = Math.min(gate.appliedLeaves().upperBound(), ledger.head().size());
        for (; nextLeaf < end && !pending.isEmpty(); nextLeaf++) {
            for (String module : LeafImageDecoder.readUpgradedModules(ledger.leaf(nextLeaf))) {
                if (pending.remove(module)) {
                    EngineModules.setPending(pending);
                    LOG.info("The feature {} is enabled", module);
                }
            }
        }
    }
}
