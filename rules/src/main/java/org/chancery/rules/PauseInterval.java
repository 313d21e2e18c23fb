package org.chancery.rules;

import java.time.Instant;

/**
 * An interval excluded from a time limit: a special procedure (行政许可法 Art 45) or another pause permitted by law. Both
 * ends are inclusive.
 */
public record PauseInterval(Instant from, Instant until) {

    public PauseInterval {
        if (until.isBefore(from)) {
            throw new IllegalArgumentException("a pause cannot end at " + until + ", before its start at " + from);
        }
    }

    boolean covers(Instant moment) {
        return !moment.isBefore(from) && !moment.isAfter(until);
    }
}
