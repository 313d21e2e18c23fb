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
    public static final LocalTime CLOSING = LocalTime.of(18, 0);

    /** The rule for a period of calendar days that ends on a non-working day. */
    public enum Roll {
        /** The period ends on that day. */
        NONE,
        /** The period ends on the next working day (民法典 Art 203). */
        NEXT_WORKING_DAY
    }

    private final HolidayCalendar calendar;
    private final ZoneId zone;
    private final LocalTime closing;

    public LegalClock(HolidayCalendar calendar, ZoneId zone, LocalTime closing) {
        this.calendar = calendar;
        this.zone = zone;
        this.closing = closing;
    }

    /** Returns a calculator for the bundled Chinese calendars, Asia/Shanghai, closing at 18:00. */
    public static LegalClock china() {
        return new LegalClock(HolidayCalendar.china(), SHANGHAI, CLOSING);
    }

    public HolidayCalendar calendar() {
        return calendar;
    }

    public ZoneId zone() {
        return zone;
    }

    public LocalTime closing() {
        return closing;
    }

    /** Returns the date of an instant in the office's time zone. */
    public LocalDate day(Instant instant) {
        return LocalDate.ofInstant(instant, zone);
    }

    /**
     * Returns the end of a period of working days (工作日).
     *
     * @param from the triggering event; its day is not counted
     * @param days 1 or more
     * @throws NoCalendarException if the period reaches a year without a calendar
     */
    public Deadline workingDays(Instant from, int days) {
        return end(from, new Limit(days, Limit.Kind.WORKING), List.of());
    }

    /**
     * Returns the end of a period of calendar days (日).
     *
     * @param from the triggering event; its day is not counted
     * @param days 1 or more
     * @throws NoCalendarException if the last day is in a year without a calendar
     */
    public Deadline calendarDays(Instant from, int days, Roll roll) {
        return end(from, new Limit(days, roll == Roll.NONE ? Limit.Kind.CALENDAR : Limit.Kind.ROLLED), List.of());
    }

    /**
     * Returns the end of a time limit. A day counts if the clock is running at closing time, so a limit that expired
     * before a pause stays expired, and any other ends after the pause.
     *
     * @param from the triggering event; its day is not counted
     * @throws NoCalendarException if a required year has no calendar
     */
    public Deadline end(Instant from, Limit limit, List<Pause> pauses) {
        boolean provisional = false;
        LocalDate day = day(from);
        for (int counted = 0; counted < limit.days(); ) {
            day = day.plusDays(1);
            counted += counts(day, limit.kind(), pauses) ? 1 : 0;
            provisional |= limit.kind() == Limit.Kind.WORKING && calendar.isProvisional(day);
        }
        provisional |= calendar.isProvisional(day);
        while (limit.kind() == Limit.Kind.ROLLED && !counts(day, Limit.Kind.WORKING, pauses)) {
            day = day.plusDays(1);
            provisional |= calendar.isProvisional(day);
        }
        return new Deadline(day, close(day), provisional);
    }

    /** Returns the days remaining in a limit, including today until the office closes. */
    public int left(Instant from, Limit limit, List<Pause> pauses, Instant now) {
        int left = limit.days();
        for (LocalDate day = day(from).plusDays(1); left > 0 && close(day).isBefore(now); day = day.plusDays(1)) {
            left -= counts(day, limit.kind(), pauses) ? 1 : 0;
        }
        return left;
    }

    /**
     * Returns the start of the last {@code workingDays} working days up to {@code end}, or {@code from} if fewer
     * working days follow that date.
     */
    public Instant lastDays(Instant from, Instant end, int workingDays) {
        int wanted = workingDays;
        for (LocalDate day = day(end); day.isAfter(day(from)); day = day.minusDays(1)) {
            if (calendar.isWorkingDay(day) && --wanted == 0) {
                return day.atStartOfDay(zone).toInstant();
            }
        }
        return from;
    }

    private boolean counts(LocalDate day, Limit.Kind kind, List<Pause> pauses) {
        return (kind != Limit.Kind.WORKING || calendar.isWorkingDay(day))
                && pauses.stream().noneMatch(pause -> pause.covers(close(day)));
    }

    private Instant close(LocalDate day) {
        return day.atTime(closing).atZone(zone).toInstant();
    }
}
