package org.chancery.rules;

/**
 * How long something may take.
 *
 * @param days 1 or more
 */
public record Limit(int days, Kind kind) {

    /** Which days are counted, and where the last one may lie. */
    public enum Kind {
        /** Working days (工作日), make-up days among them. */
        WORKING,
        /** Calendar days (日); it may end on a day off. */
        CALENDAR,
        /** Calendar days; if the last is a day off, it ends on the next working day (民法典 Art 203). */
        ROLLED
    }

    public Limit {
        if (days < 1) {
            throw new IllegalArgumentException("a period must have at least one day: " + days);
        }
    }
}
