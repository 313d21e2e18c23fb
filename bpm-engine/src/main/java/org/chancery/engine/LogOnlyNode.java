package org.chancery.engine;

import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.chancery.engine.cluster.ModelLine;
import org.chancery.engine.conformance.LedgerJudge;
import org.chancery.engine.membership.Upgrades;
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
    private static final long PACE_MILLIS = 1_000;

    private final Ledger main;
    private final ScheduledExecutorService watch = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().daemon().name("shards").factory());

    /** Names of the shards that have a checker. Confined to the scheduler thread. */
    private final Set<String> judged = new HashSet<>();

    private LogOnlyNode(Ledger main) {
        this.main = main;
    }

    /** @param main the main ledger of a cluster node */
    public static LogOnlyNode start(Ledger main) {
        Upgrades.answer(main.members().orElseThrow());
        LogOnlyNode node = new LogOnlyNode(main);
        node.judge(main);
        node.watch.scheduleWithFixedDelay(node::followShards, 0, PACE_MILLIS, TimeUnit.MILLISECONDS);
        return node;
    }

    private void followShards() {
        try {
            main.sides().all().forEach((name, side) -> {
                if (side.shard() && !judged.contains(name)) {
                    judge(main.sides().ledger(name).orElseThrow());
                    judged.add(name);
                }
            });
        } catch (RuntimeException e) { // e.g. the shard's voter is unavailable; throwing would cancel the next run
            LOG.debug("Some shards have no conformance checker on this node yet", e);
        }
    }

    private void judge(Ledger ledger) {
        ModelLine models = new ModelLine(
                ledger.members().orElseThrow(), () -> ledger.status().head().size(), watch::isShutdown);
        ledger.witnesses().judge(() -> new LedgerJudge(models::byHash));
    }

    @Override
    public void close() {
        watch.close();
    }
}
