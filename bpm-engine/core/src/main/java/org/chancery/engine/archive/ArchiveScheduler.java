package org.chancery.engine.archive;

import java.util.List;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.concurrent.DaemonThreads;
import org.chancery.engine.api.node.EngineConfig;
import org.chancery.engine.gate.CommitGate;
import org.chancery.engine.operaton.CommandTransactionRunner;
import org.chancery.engine.recovery.DefaultIntegrityService;
import org.chancery.engine.spi.sql.TransactionRunner;
import org.operaton.bpm.engine.impl.cfg.ProcessEngineConfigurationImpl;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs a node's archiving, expiry and cache clean-up on their own thread, because a backlog takes long. */
public final class ArchiveScheduler implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(ArchiveScheduler.class);

    private final CommitGate gate;
    private final List<Runnable> tasks;
    private final HistoryQueryExecutor history;
    private final ScheduledExecutorService executor = DaemonThreads.scheduler("case-archiver");

    public ArchiveScheduler(
            EngineConfig config,
            ProcessEngineConfigurationImpl engine,
            CommitGate gate,
            HistoryQueryExecutor history,
            DefaultIntegrityService integrity) {
        this.gate = gate;
        this.history = history;
        TransactionRunner transactions = new CommandTransactionRunner(engine);
        tasks = config.archiveDelay()
                .map(delay -> List.<Runnable>of(
                        new CaseArchiver(transactions, config.clock(), delay, integrity),
                        new AccessLogPruner(
                                transactions,
                                gate::memberScope,
                                config.clock(),
                                config.retention().accessLogs(),
                                integrity)))
                .orElse(List.of());
        long interval = config.timers().leaderTasks().toMillis();
        executor.scheduleWithFixedDelay(this::runOnce, interval, interval, TimeUnit.MILLISECONDS);
    }

    /** Archives what is due, if this node may write. */
    public void runOnce() {
        try {
            history.discardIfIdle();
            if (gate.isWritable()) {
                tasks.forEach(Runnable::run);
            }
        } catch (EngineException.NotCurrent e) { // usual while the ledger state loads
            LOG.debug("Archiving will be retried", e);
        } catch (EngineException e) {
            LOG.info("Archiving will be retried: {}", e.toString());
        } catch (RuntimeException e) { // an uncaught exception would cancel later runs
            LOG.error("Archiving failed and will be retried", e);
        }
    }

    /** Close the gate first, which ends a run in progress. */
    @Override
    public void close() {
        executor.close();
    }
}
