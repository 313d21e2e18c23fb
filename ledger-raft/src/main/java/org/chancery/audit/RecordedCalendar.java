package org.chancery.audit;

import java.time.DateTimeException;
import java.time.DayOfWeek;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Counts days using the calendar stated in a record, independently of the code that wrote it.
 *
 * @param holidays non-working days from Monday to Friday
 * @param workingWeekends Saturdays and Sundays that are working days
 */
record RecordedCalendar(ZoneId zone, LocalTime closing, Set<LocalDate> holidays, Set<LocalDate> workingWeekends) {

    /** Upper bound on the days examined, regardless of the record. */
    private static final int MAX_DAYS = 15_000;

    /** A period in record format: {@code 3 WORKING}, {@code 15 CALENDAR}, {@code 15 ROLLED}. */
    record Period(int days, String kind) {

        static Period of(String text) {
            if (!text.matches("[1-9]\\d{0,3} (WORKING|CALENDAR|ROLLED)")) {
                throw new IllegalArgumentException("invalid period");
            }
            String[] parts = text.split(" ");
            return new Period(Integer.parseInt(parts[0]), parts[1]);
        }
    }

    /** @throws DateTimeException if the period does not end within the days examined */
    Instant end(Instant from, Period period, List<SlaClockVerifier.Pause> pauses) {
        LocalDate last = runningDays(LocalDate.ofInstant(from, zone).plusDays(1), pauses)
                .filter(day -> !period.kind().equals("WORKING") || isWorkingDay(day))
                .skip(period.days() - 1L)
                .findFirst()
                .orElseThrow(() -> new DateTimeException("the period does not end"));
        return closingTime(runningDays(last, pauses)
                .filter(day -> !period.kind().equals("ROLLED") || isWorkingDay(day))
                .findFirst()
                .orElseThrow(() -> new DateTimeException("the period does not end")));
    }

    /** Returns the days from {@code first} on which the clock is running at closing time. */
    private Stream<LocalDate> runningDays(LocalDate first, List<SlaClockVerifier.Pause> pauses) {
        return Stream.iterate(first, day -> day.plusDays(1))
                .limit(MAX_DAYS)
                .filter(day -> pauses.stream()
                        .allMatch(pause -> closingTime(day).isBefore(pause.from())
                                || closingTime(day).isAfter(pause.until())));
    }

    private boolean isWorkingDay(LocalDate day) {
        return day.getDayOfWeek().compareTo(DayOfWeek.SATURDAY) < 0
                ? !holidays.contains(day)
                : workingWeekends.contains(day);
    }

    private Instant closingTime(LocalDate day) {
        return day.atTime(closing).atZone(zone).toInstant();
    }
}
