package org.chancery.rules;

import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.List;

/**
 * Counts periods of days as the law does: the day of the event is not counted (民法典 Art 201), and a period ends when
 * the office closes on its last day (Art 203). It reads no clock of its own.
 */
public final class LegalClock {

    /** The office's zone unless told otherwise. */
    public static final ZoneId SHANGHAI = ZoneId.of("Asia/Shanghai");

    /** The office's closing time unless told otherwise. */
    public static final LocalTime CLOSING = LocalTime.of(18, 0);

    /** What happens when a period of calendar days ends on a day off. */
    public enum Roll {
        /** It ends there all the same. */
        NONE,
        /** It ends on the next working day (民法典 Art 203). */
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

    /** The shipped calendars of China, Asia/Shanghai, closing at 18:00. */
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

    /** The day of an instant in the office's zone. */
    public LocalDate day(Instant instant) {
        return LocalDate.ofInstant(instant, zone);
    }

    /**
     * The end of a period of working days (工作日).
     *
     * @param from the event that starts it; its own day is not counted
     * @param days 1 or more
     * @throws NoCalendarException if the period reaches a year without a calendar
     */
    public Deadline workingDays(Instant from, int days) {
        return end(from, new Limit(days, Limit.Kind.WORKING), List.of());
    }

    /**
     * The end of a period of calendar days (日).
     *
     * @param from the event that starts it; its own day is not counted
     * @param days 1 or more
     * @throws NoCalendarException if its last day lies in a year without a calendar
     */
    public Deadline calendarDays(Instant from, int days, Roll roll) {
        return end(from, new Limit(days, roll == Roll.NONE ? Limit.Kind.CALENDAR : Limit.Kind.ROLLED), List.of());
    }

    /**
     * The end of a limit. A day is counted if the clock runs when the office closes: so a limit that was over before a
     * pause stays over, and one that was not ends after it.
     *
     * @param from the event that starts it; its own day is not counted
     * @throws NoCalendarException if it needs a year without a calendar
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

    /** How many days of a limit are still to be counted now, today among them while the office has not closed. */
    public int left(Instant from, Limit limit, List<Pause> pauses, Instant now) {
        int left = limit.days();
        for (LocalDate day = day(from).plusDays(1); left > 0 && close(day).isBefore(now); day = day.plusDays(1)) {
            left -= counts(day, limit.kind(), pauses) ? 1 : 0;
        }
        return left;
    }

    /** When the last so many working days up to an end begin; {@code from} if there are fewer after its day. */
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
