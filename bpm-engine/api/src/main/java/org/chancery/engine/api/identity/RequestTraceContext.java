package org.chancery.engine.api.identity;

import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.chancery.engine.api.RecordId;
import org.chancery.ledger.AppendResult;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.MDC;

/**
 * The trace of the current thread (W3C Trace Context). Its id appears in every log line of the request, on every node,
 * and each record that the request commits is logged with it. The id is never written to a record: the ledger is
 * permanently public, and anyone who knows the id could find the request there.
 */
public final class RequestTraceContext {

    /** The MDC key of the trace id, which has 32 hex digits. */
    public static final String MDC_KEY = "traceId";

    /** The response header that lists the leaves a request appended: {@code 41}, or {@code east=7} for a shard. */
    public static final String LEAF_HEADER = "Chancery-Leaf";

    /** A separate logger, so that operators can redirect or disable these lines. */
    private static final Logger LOG = LoggerFactory.getLogger("org.chancery.trace");

    private static final ThreadLocal<Consumer<AppendResult>> LISTENER = new ThreadLocal<>();

    private RequestTraceContext() {}

    /**
     * Starts a trace on this thread; {@link #end} must follow.
     *
     * @param listener called for each record committed on this thread
     */
    public static void start(String id, Consumer<AppendResult> listener) {
        MDC.put(MDC_KEY, id);
        LISTENER.set(listener);
    }

    public static void end() {
        MDC.remove(MDC_KEY);
        LISTENER.remove();
    }

    /** Runs a request from another node under its trace, if it has one. */
    public static <T> T runWith(Optional<String> id, Supplier<T> work) {
        if (id.isEmpty()) {
            return work.get();
        }
        start(id.get(), leaf -> {});
        try {
            return work.get();
        } finally {
            end();
        }
    }

    public static Optional<String> current() {
        return Optional.ofNullable(MDC.get(MDC_KEY));
    }

    /** Logs a committed record. Does nothing if the thread has no trace, as with timers. */
    public static void onRecordCommitted(AppendResult leaf) {
        if (current().isEmpty()) {
            return;
        }
        String record = RecordId.format(leaf.id());
        LOG.atInfo()
                .addKeyValue("leaf", leaf.index())
                .addKeyValue("record", record)
                .log("Leaf {} is record {}", leaf.index(), record);
        Consumer<AppendResult> listener = LISTENER.get();
        if (listener != null) {
            listener.accept(leaf);
        }
    }
}
