package org.chancery.twin.rules;

import java.time.Duration;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.chancery.engine.EngineException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Does a step when it is woken, and unasked every so often in real time, until its threads are shut down. */
final class Loop {

    private static final Logger LOG = LoggerFactory.getLogger(Loop.class);

    /** Between two steps, so that a stream of news is taken in handfuls. */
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
        } catch (RuntimeException e) { // or the city would go unwatched
            if (!threads.isShutdown()) {
                LOG.error("An alert evaluation step failed; retrying", e);
            }
        }
        return false;
    }
}
