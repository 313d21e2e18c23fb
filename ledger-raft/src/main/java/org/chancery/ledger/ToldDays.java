package org.chancery.ledger;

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
 * @param off non-working days from Monday to Friday
 * @param work Saturdays and Sundays that are working days
 */
record ToldDays(ZoneId zone, LocalTime closing, Set<LocalDate> off, Set<LocalDate> work) {

    /** Upper bound on the days examined, regardless of the record. */
    private static final int MOST = 15_000;

    /** A period in record format: {@code 3 WORKING}, {@code 15 CALENDAR}, {@code 15 ROLLED}. */
    record Period(int days, String kind) {

        static Period of(String text) {
            if (!text.matches("[1-9]\\d{0,3} (WORKING|CALENDAR|ROLLED)")) {
                throw new IllegalArgumentException("invalid period");
            }
            String[] words = text.split(" ");
            return new Period(Integer.parseInt(words[0]), words[1]);
        }
    }

    /** @throws DateTimeException if the period does not end within the days examined */
    Instant end(Instant from, Period period, List<ToldClock.Pause> pauses) {
        LocalDate last = running(LocalDate.ofInstant(from, zone).plusDays(1), pauses)
                .filter(day -> !period.kind().equals("WORKING") || isWorked(day))
                .skip(period.days() - 1L)
                .findFirst()
                .orElseThrow(() -> new DateTimeException("the period does not end"));
        return close(running(last, pauses)
                .filter(day -> !period.kind().equals("ROLLED") || isWorked(day))
                .findFirst()
                .orElseThrow(() -> new DateTimeException("the period does not end")));
    }

    /** Returns the days from {@code first} on which the clock is running at closing time. */
    private Stream<LocalDate> running(LocalDate first, List<ToldClock.Pause> pauses) {
        return Stream.iterate(first, day -> day.plusDays(1))
                .limit(MOST)
                .filter(day -> pauses.stream()
                        .allMatch(pause ->
                                close(day).isBefore(pause.from()) || close(day).isAfter(pause.until())));
    }

    private boolean isWorked(LocalDate day) {
        return day.getDayOfWeek().compareTo(DayOfWeek.SATURDAY) < 0 ? !off.contains(day) : work.contains(day);
    }

    private Instant close(LocalDate day) {
        return day.atTime(closing).atZone(zone).toInstant();
    }
}
