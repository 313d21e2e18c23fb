package org.chancery.perf.history;

import java.util.Optional;

/**
 * One operation of a history.
 *
 * @param client the caller, for display only
 * @param call the request
 * @param response the response; empty if unknown, in which case the call may take effect at any later time or never
 * @param invokedAt the invocation time, on a clock shared by all clients
 * @param completedAt the response time; meaningless without a response
 */
public record HistoryOperation<C, A>(String client, C call, Optional<A> response, long invokedAt, long completedAt) {

    public HistoryOperation {
        if (response.isPresent() && completedAt < invokedAt) {
            throw new IllegalArgumentException("the response precedes the call: " + call);
        }
    }

    /** An operation whose outcome is not known. */
    public static <C, A> HistoryOperation<C, A> unknown(String client, C call, long invokedAt) {
        return new HistoryOperation<>(client, call, Optional.empty(), invokedAt, Long.MAX_VALUE);
    }

    @Override
    public String toString() {
        return response.map(value -> "%s: %s → %s  [%d, %d]".formatted(client, call, value, invokedAt, completedAt))
                .orElseGet(() -> "%s: %s → ?  [%d, …".formatted(client, call, invokedAt));
    }
}
