package org.chancery.engine.conformance;

import java.time.Instant;

/**
 * The occurrences of a non-interrupting event so far.
 *
 * @param count the number of occurrences
 * @param last the time of the latest one
 */
record EventOccurrences(int count, Instant last) {

    static final EventOccurrences NEVER = new EventOccurrences(0, Instant.MIN);

    EventOccurrences increment(Instant at) {
        return new EventOccurrences(count + 1, at);
    }
}
