package org.chancery.features.city.traffic;

import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.Locale;
import java.util.stream.Stream;
import org.chancery.features.city.planning.TurningCounts;
import org.chancery.features.city.twin.ReadingWindow;

/**
 * The same hours on days with similar traffic.
 *
 * @param start in the office's zone
 * @param length whole quarters of an hour, up to four hours
 */
public record DailyPeriod(Days days, LocalTime start, Duration length) {

    public enum Days {
        /** Monday to Friday. */
        WEEKDAYS,
        WEEKENDS;

        static Days of(LocalDate date) {
            return date.getDayOfWeek().compareTo(DayOfWeek.SATURDAY) < 0 ? WEEKDAYS : WEEKENDS;
        }
    }

    public DailyPeriod {
        if (!length.isPositive()
                || length.toSeconds() > TurningCounts.MAX_PERIOD_SECONDS
                || length.toSeconds() % TurningCounts.LONG_INTERVAL != 0) {
            throw new IllegalArgumentException("a period lasts whole quarters of an hour, up to four hours");
        }
    }

    /** Parses values such as {@code weekdays}, {@code 07:30} and {@code 1.5}. */
    public static DailyPeriod parse(String days, String from, String hours) {
        return new DailyPeriod(
                Days.valueOf(days.toUpperCase(Locale.ROOT)),
                LocalTime.parse(from),
                Duration.ofMinutes(Math.round(Double.parseDouble(hours) * 60)));
    }

    /** Returns the daily period of which this window is one. */
    public static DailyPeriod of(ReadingWindow window, ZoneId zone) {
        ZonedDateTime start = window.from().atZone(zone);
        return new DailyPeriod(
                Days.of(start.toLocalDate()), start.toLocalTime(), Duration.between(window.from(), window.until()));
    }

    /** Returns the windows that begin at this time or later, without end. */
    public Stream<ReadingWindow> after(Instant time, ZoneId zone) {
        return windows(time, zone, 1).filter(window -> !window.from().isBefore(time));
    }

    /** Returns the windows that lie within this span before this time, the latest first. */
    Stream<ReadingWindow> before(Instant time, Duration span, ZoneId zone) {
        return windows(time, zone, -1)
                .filter(window -> !window.until().isAfter(time))
                .takeWhile(window -> window.from().isAfter(time.minus(span)));
    }

    private Stream<ReadingWindow> windows(Instant time, ZoneId zone, int step) {
        return Stream.iterate(LocalDate.ofInstant(time, zone), date -> date.plusDays(step))
                .filter(date -> Days.of(date) == days)
                .map(date -> date.atTime(start).atZone(zone).toInstant())
                .map(from -> new ReadingWindow(from, from.plus(length)));
    }
}
