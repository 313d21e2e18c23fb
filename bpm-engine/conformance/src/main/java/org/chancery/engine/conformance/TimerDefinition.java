package org.chancery.engine.conformance;

import com.cronutils.model.CronType;
import com.cronutils.model.definition.CronDefinitionBuilder;
import com.cronutils.model.time.ExecutionTime;
import com.cronutils.parser.CronParser;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.Period;
import java.time.ZonedDateTime;
import java.util.Optional;
import org.chancery.engine.api.value.CaseValues;

/**
 * A timer's occurrences, computed independently of the engine.
 *
 * @param text an ISO 8601 date, duration or cycle, or a cron expression
 * @param since when the timer was set, in the case's zone
 */
record TimerDefinition(String text, ZonedDateTime since) {

    private static final CronParser CRON =
            new CronParser(CronDefinitionBuilder.instanceDefinitionFor(CronType.SPRING53));
    private static final int MAX_LENGTH = 100;
    /** More occurrences than there are seconds in ten thousand years. */
    private static final long UNBOUNDED = 1L << 40;

    /** Returns empty if the value is not a timer. */
    static Optional<TimerDefinition> of(Object value, ZonedDateTime since) {
        try {
            Optional<TimerDefinition> timer = Optional.ofNullable(value)
                    .map(CaseValues::toText)
                    .filter(text -> text.length() <= MAX_LENGTH)
                    .map(text -> new TimerDefinition(text, since));
            timer.ifPresent(found -> found.next(since.toInstant()));
            return timer;
        } catch (RuntimeException invalid) { // the cron parser has no exception type of its own
            return Optional.empty();
        }
    }

    boolean isCycle() {
        return text.matches("(?s)[R@].*|.*\\s.*");
    }

    /** Returns a cycle's first occurrence after a time, if any; for other timers, their only due date. */
    Optional<Instant> next(Instant after) {
        if (!isCycle()) {
            return Optional.of(
                    text.startsWith("P") ? add(since, text, 1) : date(text).toInstant());
        }
        if (!text.startsWith("R")) {
            return ExecutionTime.forCron(CRON.parse(text))
                    .nextExecution(after.atZone(since.getZone()).withNano(0))
                    .map(ZonedDateTime::toInstant);
        }
        String[] parts = text.split("/");
        long count = parts[0].equals("R") ? UNBOUNDED : Math.min(Long.parseLong(parts[0].substring(1)), UNBOUNDED);
        if (parts.length == 2) {
            return search(since, parts[1], 1, count, after);
        }
        if (parts[1].startsWith("P")) {
            return search(date(parts[2]), parts[1], 1 - count, 0, after);
        }
        String period = parts[2].startsWith("P")
                ? parts[2]
                : Duration.between(date(parts[1]), date(parts[2])).toString();
        return search(date(parts[1]), period, 0, count - 1, after);
    }

    /** Bisects the multiples of the period from {@code low} to {@code high}. */
    private static Optional<Instant> search(ZonedDateTime origin, String period, long low, long high, Instant after) {
        if (low > high) {
            return Optional.empty();
        }
        long middle = Math.floorDiv(low + high, 2);
        Instant due = add(origin, period, middle);
        return due.isAfter(after)
                ? search(origin, period, low, middle - 1, after).or(() -> Optional.of(due))
                : search(origin, period, middle + 1, high, after);
    }

    /** Saturates if the result is beyond the calendar. */
    private static Instant add(ZonedDateTime origin, String period, long times) {
        int split = period.indexOf('T');
        Period days = split == 1 ? Period.ZERO : Period.parse(split < 0 ? period : period.substring(0, split));
        Duration time = split < 0 ? Duration.ZERO : Duration.parse("P" + period.substring(split));
        try {
            return origin.plusMonths(Math.multiplyExact(times, days.toTotalMonths()))
                    .plusDays(Math.multiplyExact(times, days.getDays()))
                    .toInstant()
                    .plus(time.multipliedBy(times));
        } catch (DateTimeException | ArithmeticException overflow) {
            return times < 0 ? Instant.MIN : Instant.MAX;
        }
    }

    private ZonedDateTime date(String date) {
        if (date.matches(".*T.*[Z+-].*")) {
            return ZonedDateTime.parse(date.replaceFirst("(?<=[+-]\\d\\d)(?=\\d\\d$)", ":"))
                    .withZoneSameInstant(since.getZone());
        }
        return (date.contains("T")
                        ? LocalDateTime.parse(date)
                        : LocalDate.parse(date).atStartOfDay())
                .atZone(since.getZone());
    }
}
