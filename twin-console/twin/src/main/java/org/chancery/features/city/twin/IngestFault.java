package org.chancery.features.city.twin;

import java.time.Instant;
import java.util.Map;

/**
 * A problem with message delivery. Every lost or rejected message is recorded in a fault.
 *
 * @param device an entity id; empty if the device is unknown or many are affected
 * @param at the time on this node's clock
 * @param count the number of lost or rejected messages; faults of one kind are aggregated, and an overload loses none
 * @param details details such as the missing sequence numbers
 */
public record IngestFault(String device, Kind kind, Instant at, long count, Map<String, String> details)
        implements TwinEvent {

    public enum Kind {
        GAP,
        REPLAY,
        /** A duplicate from an external broker. The sender is unknown, so it does not count against the device. */
        REPEATED,
        CLOCK_SHIFT,
        /** Delayed in the twin or in transit. Too old to act on, but not the device's fault. */
        LATE,
        FORGED,
        MALFORMED,
        UNKNOWN_DEVICE,
        OVERLOAD
    }
}
