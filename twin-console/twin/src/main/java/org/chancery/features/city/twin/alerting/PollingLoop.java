package org.chancery.features.city.twin.alerting;

import java.time.Duration;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.chancery.engine.api.EngineException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs a step when woken, and periodically in real time, until the executor shuts down. */
final class PollingLoop {

    private static final Logger LOG = LoggerFactory.getLogger(PollingLoop.class);

    /** The pause between steps, so that a stream of wake-ups is handled in batches. */
    private static final Duration MIN_DELAY = Duration.ofMillis(10);

    private final Semaphore wakeSignal = new Semaphore(0);

    void wake() {
        wakeSignal.release();
    }

    void start(ExecutorService executor, Duration interval, Runnable step) {
        executor.execute(() -> {
            try {
                while (!executor.isShutdown()) {
                    wakeSignal.drainPermits();
                    if (tryStep(step, executor)) {
                        Thread.sleep(MIN_DELAY);
                        wakeSignal.tryAcquire(interval.toMillis(), TimeUnit.MILLISECONDS);
                    } else {
                        Thread.sleep(interval);
                    }
                }
            } catch (InterruptedException closed) {
                Thread.currentThread().interrupt();
            }
        });
    }

    private static boolean tryStep(Runnable step, ExecutorService executor) {
        try {
            step.run();
            return true;
        } catch (EngineException.NotCurrent | EngineException.NoQuorum notNow) {
            LOG.debug("Alert evaluation is waiting for the engine", notNow);
        } catch (RuntimeException e) { // keep the loop alive, or monitoring would stop
            if (!executor.isShutdown()) {
                LOG.error("An alert evaluation step failed; retrying", e);
            }
        }
        return false;
    }
}
