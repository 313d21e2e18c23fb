package org.chancery.engine.gate;

import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.chancery.engine.EngineException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Retries start-up steps while the commit gate rejects them. */
public final class GateRetry {

    private static final Logger LOG = LoggerFactory.getLogger(GateRetry.class);
    private static final long AGAIN_MILLIS = 500;

    private final Gate gate;
    private final long patienceMillis;

    /** @param patienceMillis how long to retry without any replay progress */
    public GateRetry(Gate gate, long patienceMillis) {
        this.gate = gate;
        this.patienceMillis = patienceMillis;
    }

    /**
     * Runs a step, retrying while the gate rejects it. Leadership may move during start-up, and start-up writes are
     * idempotent. A standby writes nothing; it waits until the leader's writes have been replicated to it.
     */
    public <T> T get(Supplier<T> step) {
        long held = -1;
        long end = 0;
        while (true) {
            try {
                return step.get();
            } catch (RuntimeException e) {
                if (gate.held().below() != held) {
                    held = gate.held().below();
                    end = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(patienceMillis);
                }
                if (GateRefused.reason(e).isEmpty() && !isRefusal(e) || System.nanoTime() > end) {
                    throw e;
                }
                LOG.info("Rejected during start-up, retrying: {}", e.getMessage());
                awaitOpen();
            }
        }
    }

    private static boolean isRefusal(RuntimeException e) {
        return e instanceof EngineException.NotCurrent
                || e instanceof EngineException.NoQuorum
                || e instanceof EngineException.DiskFull
                || e instanceof EngineException.UnknownOutcome;
    }

    private void awaitOpen() {
        try {
            gate.awaitOpen(AGAIN_MILLIS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new EngineException.NotCurrent(e);
        }
    }
}
