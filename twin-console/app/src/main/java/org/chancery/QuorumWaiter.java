package org.chancery;

import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.chancery.engine.api.EngineException;
import org.chancery.ledger.Ledger;
import org.chancery.ledger.LedgerException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Lets a starting cluster node wait for its peers for as long as they need. Exiting would remove its vote too. */
record QuorumWaiter(Ledger ledger) {

    private static final Logger LOG = LoggerFactory.getLogger(QuorumWaiter.class);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(500);

    /** Runs a start-up step, and in a cluster repeats it each time that it fails for lack of a leader. */
    <T> T retry(Supplier<T> step) {
        while (true) {
            try {
                return step.get();
            } catch (EngineException.NoQuorum
                    | EngineException.NotCurrent
                    | EngineException.UnknownOutcome
                    | LedgerException.NoQuorum e) {
                if (ledger.messaging().isEmpty() || !awaitQuorum()) {
                    throw e;
                }
            }
        }
    }

    /** Returns false if the process is told to stop, because Spring's shutdown waits for the start to end. */
    private boolean awaitQuorum() {
        LOG.warn("Waiting for a majority of the cluster's nodes. This node continues to start once they have a leader");
        CountDownLatch stopping = new CountDownLatch(1);
        Thread hook = new Thread(stopping::countDown);
        try {
            Runtime.getRuntime().addShutdownHook(hook);
            do {
                if (stopping.await(POLL_INTERVAL.toMillis(), TimeUnit.MILLISECONDS)) {
                    return false;
                }
            } while (!ledger.status().quorum());
            return Runtime.getRuntime().removeShutdownHook(hook);
        } catch (IllegalStateException alreadyStopping) {
            return false;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }
}
