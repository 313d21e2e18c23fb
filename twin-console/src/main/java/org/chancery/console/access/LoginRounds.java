package org.chancery.console.access;

import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.chancery.engine.EngineException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Periodically flushes the login audit buffer and closes expired sessions. */
final class LoginRounds implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(LoginRounds.class);
    private static final Duration SWEEP = Duration.ofSeconds(5);

    /** Prevents shutdown from blocking when there is no quorum. */
    private static final Duration LAST_ROUND = Duration.ofSeconds(2);

    private final LoginJournal journal;
    private final ScheduledExecutorService recording = thread("login-journal");
    private final ScheduledExecutorService sweeping = thread("login-sweep");
    private boolean complained;

    LoginRounds(LoginJournal journal, OpenLogins open, Duration recordEach) {
        this.journal = journal;
        long millis = recordEach.toMillis();
        recording.scheduleWithFixedDelay(() -> record(false), millis, millis, TimeUnit.MILLISECONDS);
        sweeping.scheduleWithFixedDelay(() -> sweep(open), SWEEP.toSeconds(), SWEEP.toSeconds(), TimeUnit.SECONDS);
    }

    private static ScheduledExecutorService thread(String name) {
        return Executors.newSingleThreadScheduledExecutor(
                Thread.ofPlatform().name(name).daemon().factory());
    }

    private void record(boolean last) {
        try {
            journal.round(last);
            complained = false;
        } catch (EngineException refusal) {
            if (!complained && !last) {
                LOG.warn("Logins cannot be recorded at present ({}); buffering them in memory", refusal.code());
            }
            complained = true;
        } catch (RuntimeException e) { // an exception would cancel later runs
            LOG.error("Failed to record logins; will retry", e);
        }
    }

    private static void sweep(OpenLogins open) {
        try {
            open.sweep();
        } catch (RuntimeException e) { // an exception would cancel later runs
            LOG.error("Failed to close expired sessions; will retry", e);
        }
    }

    @Override
    public void close() {
        sweeping.shutdown();
        try {
            recording.submit(() -> record(true)).get(LAST_ROUND.toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException | TimeoutException e) {
            LOG.debug("The final flush did not complete", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        recording.shutdown();
        if (journal.waiting() > 0) {
            LOG.warn("{} login audit entries were not recorded before shutdown", journal.waiting());
        }
    }
}
