package org.chancery.engine;

import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;

/**
 * How the office counts days; the engine knows no calendar. A day is counted if the clock runs when the office closes.
 * Thread-safe. Each method throws {@link EngineException.NotPermitted} if it reaches a year without a calendar.
 */
public interface Counting {

    ZoneId zone();

    /** When the office closes, and with it the last day of a period. */
    LocalTime closing();

    /** The end of a period that began at this moment. */
    Instant end(Instant from, Limits.Days days, List<Deadlines.Pause> pauses);

    /** How many of its days are still to be counted now. */
    int left(Instant from, Limits.Days days, List<Deadlines.Pause> pauses, Instant now);

    /** The beginning of the last so many working days up to an end; not before {@code from}. */
    Instant lastDays(Instant from, Instant end, int workingDays);

    /** What the calendar says of the days after that of {@code from}, up to that of {@code end}. */
    Excerpt calendar(Instant from, Instant end);

    /** The same of each whole year that has a calendar. */
    SortedMap<Integer, Excerpt> years();

    /**
     * All that a stranger needs of the calendar to count again.
     *
     * @param off days from Monday to Friday on which nobody works
     * @param work Saturdays and Sundays that are working days
     * @param years by year, the SHA-256 of its file in base64url
     * @param provisional whether one of these is still to be confirmed
     */
    record Excerpt(List<LocalDate> off, List<LocalDate> work, Map<Integer, String> years, boolean provisional) {}
}
