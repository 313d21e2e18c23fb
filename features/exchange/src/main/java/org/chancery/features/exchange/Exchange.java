package org.chancery.features.exchange;

import java.util.Locale;

/**
 * One side's account of a request and its response, without their values.
 *
 * @param id the idempotency key. That of an outbound call starts with its day (UTC), such as {@code 20270131-}.
 * @param operation the offer; for a call to another kind of system, the connector
 * @param at the time of its last change, in milliseconds since the epoch
 * @param request the commitment to the request; empty if an inbound read has no salt
 * @param response the commitment to the response; empty if none was accepted
 */
public record Exchange(
        String id, Direction direction, String operation, State state, long at, String request, String response) {

    public enum Direction {
        INBOUND,
        OUTBOUND
    }

    /** Each state from {@link #ABSENT} to {@link #DENIED} is also a BPMN error. */
    public enum State {
        WAITING,
        ANSWERED,
        ABSENT,
        REFUSED,
        UNAVAILABLE,
        INVALID,
        DENIED,
        /** The step ended before the call did. */
        CANCELLED;

        public String code() {
            return name().toLowerCase(Locale.ROOT);
        }
    }
}
