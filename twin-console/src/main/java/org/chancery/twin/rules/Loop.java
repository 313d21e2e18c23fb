package org.chancery.twin.rules;

import java.time.Duration;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.chancery.engine.EngineException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs a step when woken, and periodically in real time, until the executor shuts down. */
final class Loop {

    private static final Logger LOG = LoggerFactory.getLogger(Loop.class);

    /** The pause between steps, so that a stream of wake-ups is handled in batches. */
    private static final Duration REST = Duration.ofMillis(10);

    private final Semaphore news = new Semaphore(0);

    void wake() {
        news.release();
    }

    void start(ExecutorService threads, Duration every, Runnable step) {
        threads.execute(() -> {
            try {
                while (!threads.isShutdown()) {
                    news.drainPermits();
                    if (attempt(step, threads)) {
                        Thread.sleep(REST);
                        news.tryAcquire(every.toMillis(), TimeUnit.MILLISECONDS);
                    } else {
                        Thread.sleep(every);
                    }
                }
            } catch (InterruptedException closed) {
                Thread.currentThread().interrupt();
            }
        });
    }

    private static boolean attempt(Runnable step, ExecutorService threads) {
        try {
            step.run();
            return true;
        } catch (EngineException.NotCurrent | EngineException.NoQuorum notNow) {
            LOG.debug("Alert evaluation is waiting for the engine", notNow);
        } catch (RuntimeException e) { // keep the loop alive, or monitoring would stop
            if (!threads.isShutdown()) {
                LOG.error("An alert evaluation step failed; retrying", e);
            }
        }
        return false;
    }
}
