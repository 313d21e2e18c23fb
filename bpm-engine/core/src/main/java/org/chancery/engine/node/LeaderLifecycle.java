package org.chancery.engine.node;

import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import org.chancery.engine.gate.CommitGate;
import org.chancery.engine.recovery.EngineCacheInvalidator;
import org.chancery.engine.recovery.RecoveryCoordinator;
import org.operaton.bpm.engine.impl.jobexecutor.JobExecutor;

/** Runs jobs and background tasks only while the commit gate is writable. */
public record LeaderLifecycle(
        CommitGate gate,
        EngineCacheInvalidator caches,
        StartupDeployer deployer,
        LeaderTaskScheduler leaderTasks,
        Optional<JobExecutor> jobs,
        Duration jobPolling)
        implements RecoveryCoordinator.GateListener {

    public LeaderLifecycle {
        jobs.ifPresent(executor -> {
            executor.setWaitTimeInMillis(
                    Math.toIntExact(jobPolling.dividedBy(10).toMillis()));
            executor.setMaxWait(jobPolling.toMillis());
        });
    }

    @Override
    public void onReplayed(Set<String> tables) {
        caches.onReplayed(tables);
    }

    @Override
    public void onOpened() {
        if (gate.isOpen()) {
            deployer.deployOnceAsync();
        }
        jobs.ifPresent(JobExecutor::start);
        leaderTasks.onGateOpened();
    }

    @Override
    public void onClosed() {
        leaderTasks.onGateClosed();
        jobs.ifPresent(JobExecutor::shutdown);
    }
}
