package org.chancery.engine.api.sla;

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
public interface BusinessCalendar {

    ZoneId zone();

    /** Returns the office's closing time, at which the last day of a period ends. */
    LocalTime closingTime();

    /** Returns the end of a period that started at the given time. */
    Instant deadline(Instant from, SlaPolicy.Days days, List<SlaService.Pause> pauses);

    /** Returns the number of days remaining in the period. */
    int remainingDays(Instant from, SlaPolicy.Days days, List<SlaService.Pause> pauses, Instant now);

    /** Returns the start of the last {@code workingDays} working days up to the end; never before {@code from}. */
    Instant startOfLastDays(Instant from, Instant end, int workingDays);

    /** Returns the calendar data from the day after {@code from} to the day of {@code end}, inclusive. */
    Excerpt excerpt(Instant from, Instant end);

    /** Returns a full-year excerpt for each year that has a calendar. */
    SortedMap<Integer, Excerpt> years();

    /**
     * The calendar data that a third party needs to recalculate a deadline.
     *
     * @param holidays non-working days from Monday to Friday
     * @param makeUpDays Saturdays and Sundays that are working days
     * @param years the SHA-256 (base64url) of each year's file
     * @param provisional whether any of those years is not yet confirmed
     */
    record Excerpt(
            List<LocalDate> holidays, List<LocalDate> makeUpDays, Map<Integer, String> years, boolean provisional) {}
}
