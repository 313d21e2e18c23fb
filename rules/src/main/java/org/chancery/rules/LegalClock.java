package org.chancery.rules;

import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.List;

/**
 * Calculates legal deadlines. The day of the triggering event is not counted (民法典 Art 201), and a period ends when the
 * office closes on its last day (Art 203). Never reads the system clock.
 */
public final class LegalClock {

    /** The office's default time zone. */
    public static final ZoneId SHANGHAI = ZoneId.of("Asia/Shanghai");

    /** The office's default closing time. */
    public static final LocalTime DEFAULT_CLOSING_TIME = LocalTime.of(18, 0);

    /** The rule for a period of calendar days that ends on a non-working day. */
    public enum Rollover {
        /** The period ends on that day. */
        NONE,
        /** The period ends on the next working day (民法典 Art 203). */
        NEXT_WORKING_DAY
    }

    private final HolidayCalendar calendar;
    private final ZoneId zone;
    private final LocalTime closingTime;

    public LegalClock(HolidayCalendar calendar, ZoneId zone, LocalTime closingTime) {
        this.calendar = calendar;
        this.zone = zone;
        this.closingTime = closingTime;
    }

    /** Returns a calculator for the bundled Chinese calendars, Asia/Shanghai, closing at 18:00. */
    public static LegalClock china() {
        return new LegalClock(HolidayCalendar.china(), SHANGHAI, DEFAULT_CLOSING_TIME);
    }

    public HolidayCalendar calendar() {
        return calendar;
    }

    public ZoneId zone() {
        return zone;
    }

    public LocalTime closingTime() {
        return closingTime;
    }

    /** Returns the date of an instant in the office's time zone. */
    public LocalDate toLocalDate(Instant instant) {
        return LocalDate.ofInstant(instant, zone);
    }

    /**
     * Returns the end of a period of working days (工作日).
     *
     * @param from the triggering event; its day is not counted
     * @param days 1 or more
     * @throws NoCalendarException if the period reaches a year without a calendar
     */
    public LegalDeadline workingDays(Instant from, int days) {
        return deadline(from, new TimeLimit(days, TimeLimit.Kind.WORKING), List.of());
    }

    /**
     * Returns the end of a period of calendar days (日).
     *
     * @param from the triggering event; its day is not counted
     * @param days 1 or more
     * @throws NoCalendarException if the last day is in a year without a calendar
     */
    public LegalDeadline calendarDays(Instant from, int days, Rollover rollover) {
        return deadline(
                from,
                new TimeLimit(days, rollover == Rollover.NONE ? TimeLimit.Kind.CALENDAR : TimeLimit.Kind.ROLLED),
                List.of());
    }

    /**
     * Returns the end of a time limit. A day counts if the clock is running at closing time, so a limit that expired
     * before a pause stays expired, and any other ends after the pause.
     *
     * @param from the triggering event; its day is not counted
     * @throws NoCalendarException if a required year has no calendar
     */
    public LegalDeadline deadline(Instant from, TimeLimit limit, List<PauseInterval> pauses) {
        boolean provisional = false;
        LocalDate day = toLocalDate(from);
        for (int counted = 0; counted < limit.days(); ) {
            day = day.plusDays(1);
            counted += isCounted(day, limit.kind(), pauses) ? 1 : 0;
            provisional |= limit.kind() == TimeLimit.Kind.WORKING && calendar.isProvisional(day);
        }
        provisional |= calendar.isProvisional(day);
        while (limit.kind() == TimeLimit.Kind.ROLLED && !isCounted(day, TimeLimit.Kind.WORKING, pauses)) {
            day = day.plusDays(1);
            provisional |= calendar.isProvisional(day);
        }
        return new LegalDeadline(day, closingTimeOn(day), provisional);
    }

    /** Returns the days remaining in a limit, including today until the office closes. */
    public int remainingDays(Instant from, TimeLimit limit, List<PauseInterval> pauses, Instant now) {
        int remaining = limit.days();
        for (LocalDate day = toLocalDate(from).plusDays(1);
                remaining > 0 && closingTimeOn(day).isBefore(now);
                day = day.plusDays(1)) {
            remaining -= isCounted(day, limit.kind(), pauses) ? 1 : 0;
        }
        return remaining;
    }

    /**
     * Returns the start of the last {@code workingDays} working days up to {@code end}, or {@code from} if fewer
     * working days follow that date.
     */
    public Instant startOfLastDays(Instant from, Instant end, int workingDays) {
        int remaining = workingDays;
        for (LocalDate day = toLocalDate(end); day.isAfter(toLocalDate(from)); day = day.minusDays(1)) {
            if (calendar.isWorkingDay(day) && --remaining == 0) {
                return day.atStartOfDay(zone).toInstant();
            }
        }
        return from;
    }

    private boolean isCounted(LocalDate day, TimeLimit.Kind kind, List<PauseInterval> pauses) {
        return (kind != TimeLimit.Kind.WORKING || calendar.isWorkingDay(day))
                && pauses.stream().noneMatch(pause -> pause.covers(closingTimeOn(day)));
    }

    private Instant closingTimeOn(LocalDate day) {
        return day.atTime(closingTime).atZone(zone).toInstant();
    }
}
