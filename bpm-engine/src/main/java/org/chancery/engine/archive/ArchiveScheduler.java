package org.chancery.engine.archive;

import java.util.Optional;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.chancery.engine.DaemonThreads;
import org.chancery.engine.EngineConfig;
import org.chancery.engine.EngineException;
import org.chancery.engine.gate.CommitGate;
import org.chancery.engine.persistence.TransactionRunner;
import org.chancery.engine.recovery.DefaultIntegrityService;
import org.operaton.bpm.engine.impl.cfg.ProcessEngineConfigurationImpl;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs a node's archiving and the clean-up of its history cache on their own thread, because a backlog takes long. */
public final class ArchiveScheduler implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(ArchiveScheduler.class);

    private final CommitGate gate;
    private final Optional<CaseArchiver> archiver;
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
        archiver = config.archiveDelay()
                .map(delay -> new CaseArchiver(new TransactionRunner(engine), config.clock(), delay, integrity));
        long interval = config.timers().leaderTasks().toMillis();
        executor.scheduleWithFixedDelay(this::runOnce, interval, interval, TimeUnit.MILLISECONDS);
    }

    /** Archives what is due, if this node may write. */
    public void runOnce() {
        try {
            history.discardIfIdle();
            if (gate.isOpen()) {
                archiver.ifPresent(CaseArchiver::run);
            }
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
