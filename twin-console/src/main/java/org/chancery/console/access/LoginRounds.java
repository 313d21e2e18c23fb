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

/** What a node does about log-ins unasked: has its journal recorded, and closes sessions that are over. */
final class LoginRounds implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(LoginRounds.class);
    private static final Duration SWEEP = Duration.ofSeconds(5);

    /** A node that stops does not wait for a quorum that is gone. */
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
                LOG.warn("Log-ins cannot be recorded at present ({}); they wait in memory", refusal.code());
            }
            complained = true;
        } catch (RuntimeException e) { // or no further round would follow
            LOG.error("Log-ins could not be recorded; it is tried again", e);
        }
    }

    private static void sweep(OpenLogins open) {
        try {
            open.sweep();
        } catch (RuntimeException e) { // likewise
            LOG.error("Sessions that are over could not be closed; it is tried again", e);
        }
    }

    @Override
    public void close() {
        sweeping.shutdown();
        try {
            recording.submit(() -> record(true)).get(LAST_ROUND.toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException | TimeoutException e) {
            LOG.debug("The last round did not end", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        recording.shutdown();
        if (journal.waiting() > 0) {
            LOG.warn("{} lines of the audit of log-ins were not recorded before the stop", journal.waiting());
        }
    }
}
