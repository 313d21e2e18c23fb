package org.chancery.engine.conformance;

import java.time.Instant;

/**
 * The occurrences of a non-interrupting event so far.
 *
 * @param times the number of occurrences
 * @param last the time of the latest one
 */
record Coming(int times, Instant last) {

    static final Coming NEVER = new Coming(0, Instant.MIN);

    Coming again(Instant at) {
        return new Coming(times + 1, at);
    }
}
