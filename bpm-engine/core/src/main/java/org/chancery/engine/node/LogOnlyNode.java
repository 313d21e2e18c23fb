package org.chancery.engine.node;

import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.chancery.audit.conformance.ConformanceService;
import org.chancery.engine.api.concurrent.DaemonThreads;
import org.chancery.engine.cluster.PeerModelSource;
import org.chancery.engine.conformance.BpmnConformanceChecker;
import org.chancery.engine.membership.SchemaUpgrader;
import org.chancery.ledger.Ledger;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs instead of the engines on a cluster node without a database (ADR 0023). It gives the node's witness a
 * conformance checker for each shard. Certifying a case needs a majority of checkers, so without these the loss of
 * another node would stop all certification.
 */
public final class LogOnlyNode implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(LogOnlyNode.class);
    private static final long POLL_INTERVAL_MILLIS = 1_000;

    private final Ledger main;
    private final ScheduledExecutorService scheduler = DaemonThreads.scheduler("shards");

    /** Names of the shards that have a checker. Confined to the scheduler thread. */
    private final Set<String> attachedShards = new HashSet<>();

    private LogOnlyNode(Ledger main) {
        this.main = main;
    }

    /** @param main the main ledger of a cluster node */
    public static LogOnlyNode start(Ledger main) {
        SchemaUpgrader.registerHandler(main.messaging().orElseThrow());
        LogOnlyNode node = new LogOnlyNode(main);
        node.attachChecker(main);
        node.scheduler.scheduleWithFixedDelay(node::attachToNewShards, 0, POLL_INTERVAL_MILLIS, TimeUnit.MILLISECONDS);
        return node;
    }

    private void attachToNewShards() {
        try {
            main.sideLedgers().all().forEach((name, side) -> {
                if (side.shard() && !attachedShards.contains(name)) {
                    attachChecker(main.sideLedgers().ledger(name).orElseThrow());
                    attachedShards.add(name);
                }
            });
        } catch (RuntimeException e) { // e.g. the shard's voter is unavailable; throwing would cancel the next run
            LOG.debug("Some shards have no conformance checker on this node yet", e);
        }
    }

    private void attachChecker(Ledger ledger) {
        PeerModelSource models = new PeerModelSource(
                ledger.messaging().orElseThrow(), () -> ledger.status().head().size(), scheduler::isShutdown);
        ConformanceService.of(ledger.witnesses()).startChecking(() -> new BpmnConformanceChecker(models::findByHash));
    }

    @Override
    public void close() {
        scheduler.close();
    }
}
