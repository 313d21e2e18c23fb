package org.chancery.twin;

import java.time.Instant;
import java.util.Map;

/**
 * Something was wrong with the way of messages: nothing is lost or refused without one of these.
 *
 * @param device an entity's id; empty if it is not known, or if it concerns many
 * @param at by this node's clock
 * @param count of messages that were lost or refused: faults of one kind are counted together, and an overload loses none
 * @param facts such as the sequence numbers that are missing
 */
public record Fault(String device, Kind kind, Instant at, long count, Map<String, String> facts) implements Event {

    public enum Kind {
        GAP,
        REPLAY,
        /** Came again through another's broker, which hides whether its device sent it: nothing is held against that. */
        REPEATED,
        CLOCK_SHIFT,
        /** Was held up, by the twin or on its way: too old to act on, and no fault of its device. */
        LATE,
        FORGED,
        MALFORMED,
        UNKNOWN_DEVICE,
        OVERLOAD
    }
}
