package org.chancery.rules;

/**
 * A time limit in days.
 *
 * @param days 1 or more
 */
public record TimeLimit(int days, Kind kind) {

    /** Determines which days count and on which days the limit may end. */
    public enum Kind {
        /** Working days (工作日), including make-up days. */
        WORKING,
        /** Calendar days (日); the limit may end on a non-working day. */
        CALENDAR,
        /** Calendar days; an end on a non-working day moves to the next working day (民法典 Art 203). */
        ROLLED
    }

    public TimeLimit {
        if (days < 1) {
            throw new IllegalArgumentException("a period must have at least one day: " + days);
        }
    }
}
