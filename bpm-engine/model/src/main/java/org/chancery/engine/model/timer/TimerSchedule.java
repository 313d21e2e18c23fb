package org.chancery.engine.model.timer;

import com.cronutils.model.CronType;
import com.cronutils.model.definition.CronDefinitionBuilder;
import com.cronutils.model.time.ExecutionTime;
import com.cronutils.parser.CronParser;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.Period;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.time.temporal.TemporalAccessor;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Computes due dates from ISO 8601 dates, durations and cycles, and from cron expressions. Years, months, weeks and
 * days follow the zone's calendar; hours, minutes and seconds are exact. Every method throws {@link DateTimeException},
 * {@link ArithmeticException} or {@link IllegalArgumentException} for an invalid text.
 *
 * @param zone the zone of times without an offset
 */
public record TimerSchedule(ZoneId zone) {

    /** The maximum length of a timer's text. */
    public static final int MAX_LENGTH = 100;

    private static final Pattern CYCLE = Pattern.compile("R(\\d{0,12})/([^/]+)(?:/([^/]+))?");
    private static final CronParser CRON =
            new CronParser(CronDefinitionBuilder.instanceDefinitionFor(CronType.SPRING53));
    private static final Instant EARLIEST =
            Instant.parse("0001-01-01T00:00:00Z").minus(Duration.ofDays(1));
    private static final Instant LATEST = Instant.parse("9999-12-31T00:00:00Z").plus(Duration.ofDays(2));

    private record Interval(Period days, Duration time) {
        static Interval parse(String text) {
            if (!text.matches("P[0-9YMWDTHS.]+")) {
                throw new DateTimeException("not a duration");
            }
            String[] parts = text.split("T", 2);
            return new Interval(
                    parts[0].equals("P") ? Period.ZERO : Period.parse(parts[0]),
                    parts.length == 1 ? Duration.ZERO : Duration.parse("PT" + parts[1]));
        }

        Instant addTo(ZonedDateTime start, long times) {
            return start.plusMonths(days.toTotalMonths() * times)
                    .plusDays(days.getDays() * times)
                    .plus(time.multipliedBy(times))
                    .toInstant();
        }

        Duration averageLength() {
            return ChronoUnit.MONTHS
                    .getDuration()
                    .multipliedBy(days.toTotalMonths())
                    .plusDays(days.getDays())
                    .plus(time);
        }
    }

    /** Returns when a date, a date and time, or a duration that starts now is due. A date means the start of its day. */
    public Instant dueDate(String text, Instant now) {
        return requireStorable(
                text.startsWith("P")
                        ? Interval.parse(text).addTo(now.atZone(zone), 1)
                        : parseDate(text).toInstant());
    }

    /** Returns a cycle's first occurrence, skipping those in the past; empty if the cycle is spent. */
    public Optional<Instant> first(String cycle, Instant now) {
        String anchored = anchor(cycle, now);
        return next(anchored, cycle.startsWith("R") && anchored.equals(cycle) ? now.minusMillis(1) : now);
    }

    /** Gives a cycle such as {@code R3/P1D} a start, which counts as one more occurrence. Others are unchanged. */
    public static String anchor(String cycle, Instant now) {
        Matcher parts = CYCLE.matcher(cycle);
        if (!parts.matches() || parts.group(3) != null || !parts.group(2).startsWith("P")) {
            return cycle;
        }
        return "R" + (parts.group(1).isEmpty() ? "" : Long.parseLong(parts.group(1)) + 1) + "/" + now + "/"
                + parts.group(2);
    }

    /** Returns the first occurrence of an {@linkplain #anchor anchored} cycle that is later than the given time. */
    public Optional<Instant> next(String cycle, Instant after) {
        Matcher parts = CYCLE.matcher(cycle);
        if (!parts.matches() || parts.group(3) == null) {
            return ExecutionTime.forCron(CRON.parse(cycle))
                    .nextExecution(after.truncatedTo(ChronoUnit.SECONDS).atZone(zone))
                    .map(ZonedDateTime::toInstant);
        }
        long repeats = parts.group(1).isEmpty() ? Long.MAX_VALUE : Long.parseLong(parts.group(1)) - 1;
        if (parts.group(2).startsWith("P")) {
            return next(parseDate(parts.group(3)), Interval.parse(parts.group(2)), -repeats, 0, after);
        }
        ZonedDateTime start = parseDate(parts.group(2));
        Interval interval = parts.group(3).startsWith("P")
                ? Interval.parse(parts.group(3))
                : new Interval(Period.ZERO, Duration.between(start, parseDate(parts.group(3))));
        return next(start, interval, 0, repeats, after);
    }

    /** Searches the multiples of the interval, starting just below an estimate, so the origin may be far away. */
    private static Optional<Instant> next(
            ZonedDateTime origin, Interval interval, long first, long last, Instant after) {
        if (interval.averageLength().toSeconds() < 1) {
            throw new DateTimeException("a cycle is shorter than a second");
        }
        long estimate = Duration.between(origin.toInstant(), after).dividedBy(interval.averageLength());
        for (long index = Math.max(first, estimate - 2); index <= last; index++) {
            Instant due = interval.addTo(origin, index).truncatedTo(ChronoUnit.MILLIS);
            if (due.isAfter(after)) {
                return Optional.of(requireStorable(due));
            }
        }
        return Optional.empty();
    }

    private ZonedDateTime parseDate(String text) {
        String full = text.contains("T") ? text.replaceFirst("([+-]\\d\\d)(\\d\\d)$", "$1:$2") : text + "T00:00";
        TemporalAccessor parsed =
                DateTimeFormatter.ISO_DATE_TIME.parseBest(full, ZonedDateTime::from, LocalDateTime::from);
        return parsed instanceof LocalDateTime local
                ? local.atZone(zone)
                : Instant.from(parsed).atZone(zone);
    }

    private static Instant requireStorable(Instant due) {
        if (due.isBefore(EARLIEST) || due.isAfter(LATEST)) {
            throw new DateTimeException("the year is out of range");
        }
        return due;
    }
}
