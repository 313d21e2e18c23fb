package org.chancery.engine.node;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.operaton.bpm.engine.impl.ProcessEngineImpl;
import org.operaton.bpm.engine.impl.jobexecutor.DefaultJobExecutor;

/** Tracks how long each job thread has been busy, so that a job that never ends can be reported. */
final class MonitoredJobExecutor extends DefaultJobExecutor {

    private final Map<Thread, Long> busySince = new ConcurrentHashMap<>();

    @Override
    public Runnable getExecuteJobsRunnable(List<String> jobIds, ProcessEngineImpl engine) {
        Runnable jobs = super.getExecuteJobsRunnable(jobIds, engine);
        return () -> {
            busySince.put(Thread.currentThread(), System.nanoTime());
            try {
                jobs.run();
            } finally {
                busySince.remove(Thread.currentThread());
            }
        };
    }

    Duration longestRunningJob() {
        return Duration.ofNanos(busySince.values().stream()
                .mapToLong(since -> System.nanoTime() - since)
                .max()
                .orElse(0));
    }
}
