package org.chancery.engine;

import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;

/**
 * The office's rules for counting days; the engine has no calendar of its own. A day counts if the clock is running at
 * closing time. Thread-safe. Every method throws {@link EngineException.NotPermitted} if it reaches a year without a
 * calendar.
 */
public interface Counting {

    ZoneId zone();

    /** Returns the office's closing time, at which the last day of a period ends. */
    LocalTime closing();

    /** Returns the end of a period that started at the given time. */
    Instant end(Instant from, Limits.Days days, List<Deadlines.Pause> pauses);

    /** Returns the number of days remaining in the period. */
    int left(Instant from, Limits.Days days, List<Deadlines.Pause> pauses, Instant now);

    /** Returns the start of the last {@code workingDays} working days up to the end; never before {@code from}. */
    Instant lastDays(Instant from, Instant end, int workingDays);

    /** Returns the calendar data from the day after {@code from} to the day of {@code end}, inclusive. */
    Excerpt calendar(Instant from, Instant end);

    /** Returns a full-year excerpt for each year that has a calendar. */
    SortedMap<Integer, Excerpt> years();

    /**
     * The calendar data that a third party needs to recalculate a deadline.
     *
     * @param off non-working days from Monday to Friday
     * @param work Saturdays and Sundays that are working days
     * @param years the SHA-256 (base64url) of each year's file
     * @param provisional whether any of those years is not yet confirmed
     */
    record Excerpt(List<LocalDate> off, List<LocalDate> work, Map<Integer, String> years, boolean provisional) {}
}
