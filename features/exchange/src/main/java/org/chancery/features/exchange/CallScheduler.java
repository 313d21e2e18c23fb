package org.chancery.features.exchange;

import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.chancery.engine.api.concurrent.DaemonThreads;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Lets the leader start the calls that are due, ten times a second. A failure does not stop it. */
public final class CallScheduler implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(CallScheduler.class);
    private static final long INTERVAL_MILLIS = 100;

    private final ScheduledExecutorService worker = DaemonThreads.scheduler("connectors");
    private boolean failing;

    public CallScheduler(ConnectorService connectors, HttpTransport transport) {
        worker.scheduleWithFixedDelay(
                () -> dispatch(connectors, transport), INTERVAL_MILLIS, INTERVAL_MILLIS, TimeUnit.MILLISECONDS);
    }

    private void dispatch(ConnectorService connectors, HttpTransport transport) {
        try {
            connectors.dispatch(transport);
            failing = false;
        } catch (RuntimeException e) { // an executor would silently stop repeating
            if (!failing) {
                LOG.info("Connectors are paused: {}", e.toString());
            }
            failing = true;
        }
    }

    @Override
    public void close() {
        worker.shutdown();
    }
}
