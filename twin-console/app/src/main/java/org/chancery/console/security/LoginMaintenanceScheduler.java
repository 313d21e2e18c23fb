package org.chancery.console.security;

import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.concurrent.DaemonThreads;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Periodically flushes the login audit buffer and closes expired sessions. */
final class LoginMaintenanceScheduler implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(LoginMaintenanceScheduler.class);
    private static final Duration SWEEP_INTERVAL = Duration.ofSeconds(5);

    /** Prevents shutdown from blocking when there is no quorum. */
    private static final Duration FINAL_FLUSH_TIMEOUT = Duration.ofSeconds(2);

    private final LoginAuditBuffer journal;
    private final ScheduledExecutorService flushExecutor = DaemonThreads.scheduler("login-journal");
    private final ScheduledExecutorService sweepExecutor = DaemonThreads.scheduler("login-sweep");
    private boolean warned;

    LoginMaintenanceScheduler(LoginAuditBuffer journal, LoginSessionRegistry sessions, Duration flushInterval) {
        this.journal = journal;
        long millis = flushInterval.toMillis();
        flushExecutor.scheduleWithFixedDelay(() -> flush(false), millis, millis, TimeUnit.MILLISECONDS);
        sweepExecutor.scheduleWithFixedDelay(
                () -> sweep(sessions), SWEEP_INTERVAL.toSeconds(), SWEEP_INTERVAL.toSeconds(), TimeUnit.SECONDS);
    }

    private void flush(boolean stopping) {
        try {
            journal.flush(stopping);
            warned = false;
        } catch (EngineException error) {
            if (!warned && !stopping) {
                LOG.warn("Logins cannot be recorded at present ({}); buffering them in memory", error.code());
            }
            warned = true;
        } catch (RuntimeException e) { // an exception would cancel later runs
            LOG.error("Failed to record logins; will retry", e);
        }
    }

    private static void sweep(LoginSessionRegistry sessions) {
        try {
            sessions.sweep();
        } catch (RuntimeException e) { // an exception would cancel later runs
            LOG.error("Failed to close expired sessions; will retry", e);
        }
    }

    @Override
    public void close() {
        sweepExecutor.shutdown();
        try {
            flushExecutor.submit(() -> flush(true)).get(FINAL_FLUSH_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException | TimeoutException e) {
            LOG.debug("The final flush did not complete", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        flushExecutor.shutdown();
        if (journal.pendingCount() > 0) {
            LOG.warn("{} login audit entries were not recorded before shutdown", journal.pendingCount());
        }
    }
}
