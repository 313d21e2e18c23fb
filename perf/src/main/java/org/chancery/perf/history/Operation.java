package org.chancery.perf.history;

import java.util.Optional;

/**
 * One operation of a history.
 *
 * @param client the caller, for display only
 * @param call the request
 * @param answer the response; empty if unknown, in which case the call may take effect at any later time or never
 * @param called the invocation time, on a clock shared by all clients
 * @param answered the response time; meaningless without a response
 */
public record Operation<C, A>(String client, C call, Optional<A> answer, long called, long answered) {

    public Operation {
        if (answer.isPresent() && answered < called) {
            throw new IllegalArgumentException("answered before it was called: " + call);
        }
    }

    /** An operation whose outcome is not known. */
    public static <C, A> Operation<C, A> unknown(String client, C call, long called) {
        return new Operation<>(client, call, Optional.empty(), called, Long.MAX_VALUE);
    }

    @Override
    public String toString() {
        return answer.map(told -> "%s: %s → %s  [%d, %d]".formatted(client, call, told, called, answered))
                .orElseGet(() -> "%s: %s → ?  [%d, …".formatted(client, call, called));
    }
}
