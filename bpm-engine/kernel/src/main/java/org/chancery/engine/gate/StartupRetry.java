package org.chancery.engine.gate;

import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.spi.sql.CommitRejectedException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Retries start-up steps while the commit gate rejects them. */
public final class StartupRetry {

    private static final Logger LOG = LoggerFactory.getLogger(StartupRetry.class);
    private static final long RETRY_DELAY_MILLIS = 500;

    private final CommitGate gate;
    private final long timeoutMillis;

    /** @param timeoutMillis how long to retry without any replay progress */
    public StartupRetry(CommitGate gate, long timeoutMillis) {
        this.gate = gate;
        this.timeoutMillis = timeoutMillis;
    }

    /**
     * Runs a step, retrying while the gate rejects it. Leadership may move during start-up, and start-up writes are
     * idempotent. A standby writes nothing; it waits until the leader's writes have been replicated to it.
     */
    public <T> T get(Supplier<T> step) {
        long applied = -1;
        long deadline = 0;
        while (true) {
            try {
                return step.get();
            } catch (RuntimeException e) {
                if (gate.appliedLeaves().watermark() != applied) {
                    applied = gate.appliedLeaves().watermark();
                    deadline = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(timeoutMillis);
                }
                if (CommitRejectedException.findReason(e).isEmpty() && !isRetryable(e)
                        || System.nanoTime() > deadline) {
                    throw e;
                }
                LOG.info("Rejected during start-up, retrying: {}", e.getMessage());
                awaitOpen();
            }
        }
    }

    private static boolean isRetryable(RuntimeException e) {
        return e instanceof EngineException.NotCurrent
                || e instanceof EngineException.NoQuorum
                || e instanceof EngineException.DiskFull
                || e instanceof EngineException.UnknownOutcome;
    }

    private void awaitOpen() {
        try {
            gate.awaitOpen(RETRY_DELAY_MILLIS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new EngineException.NotCurrent(e);
        }
    }
}
