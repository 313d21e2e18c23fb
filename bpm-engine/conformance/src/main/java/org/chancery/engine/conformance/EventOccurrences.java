package org.chancery.engine.conformance;

import java.time.Instant;

/**
 * The occurrences of a non-interrupting event so far.
 *
 * @param count the number of occurrences
 * @param last the time of the latest one
 * @param due the earliest time at which the latest one can have been due
 */
record EventOccurrences(int count, Instant last, Instant due) {

    static final EventOccurrences NEVER = new EventOccurrences(0, Instant.MIN, Instant.MIN);
}
