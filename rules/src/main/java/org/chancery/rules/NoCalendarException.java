package org.chancery.rules;

/**
 * Thrown when a deadline falls in a year without a holiday calendar. Holidays are never guessed: add the year's
 * calendar and retry.
 */
public final class NoCalendarException extends RuntimeException {

    private final int year;

    NoCalendarException(int year) {
        super("no calendar for " + year);
        this.year = year;
    }

    public int year() {
        return year;
    }
}
