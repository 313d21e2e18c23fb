package org.chancery.engine.casework;

import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import org.chancery.engine.replay.EngineCaches;
import org.chancery.engine.replay.Keeper;
import org.operaton.bpm.engine.impl.jobexecutor.JobExecutor;

/** Runs jobs and background tasks only while the commit gate is open. */
public record WhileOpen(
        EngineCaches caches, Deploying deploying, Rounds rounds, Optional<JobExecutor> jobs, Duration jobPolling)
        implements Keeper.Dependants {

    public WhileOpen {
        jobs.ifPresent(executor -> {
            executor.setWaitTimeInMillis(
                    Math.toIntExact(jobPolling.dividedBy(10).toMillis()));
            executor.setMaxWait(jobPolling.toMillis());
        });
    }

    @Override
    public void replayed(Set<String> tables) {
        caches.replayed(tables);
    }

    @Override
    public void opened() {
        deploying.onceInBackground();
        jobs.ifPresent(JobExecutor::start);
        rounds.opened();
    }

    @Override
    public void closed() {
        rounds.closed();
        jobs.ifPresent(JobExecutor::shutdown);
    }
}
