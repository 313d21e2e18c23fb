package org.chancery.rules;

import java.time.Instant;

/**
 * Time that is not the office's: that of a special procedure (行政许可法 Art 45), or of another lawful pause. Both ends
 * belong to it.
 */
public record Pause(Instant from, Instant until) {

    public Pause {
        if (until.isBefore(from)) {
            throw new IllegalArgumentException("a pause cannot end at " + until + ", before its start at " + from);
        }
    }

    boolean covers(Instant moment) {
        return !moment.isBefore(from) && !moment.isAfter(until);
    }
}
