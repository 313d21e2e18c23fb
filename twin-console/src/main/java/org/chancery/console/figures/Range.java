package org.chancery.console.figures;

import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.format.DateTimeParseException;
import java.util.Optional;
import org.chancery.engine.Statistics.Period;

/** A period as encoded in a URL: a {@link Window}, or a date range such as {@code 2026-11-01..2026-11-23}. */
record Range(String code, Period period) {

    /** Defaults to the 30-day window if the code is invalid. */
    static Range of(String code, Instant now, ZoneId zone) {
        Window window = Window.of(code);
        return days(code, zone).orElseGet(() -> new Range(window.code, window.period(now, zone)));
    }

    /** Parses two dates in the office's zone. Returns empty if they are invalid or in the wrong order. */
    static Optional<Range> days(String code, ZoneId zone) {
        if (!code.matches("[12]\\d{3}-\\d\\d-\\d\\d\\.\\.[12]\\d{3}-\\d\\d-\\d\\d")) {
            return Optional.empty();
        }
        try {
            Instant from =
                    LocalDate.parse(code.substring(0, 10)).atStartOfDay(zone).toInstant();
            Instant until = LocalDate.parse(code.substring(12))
                    .plusDays(1)
                    .atStartOfDay(zone)
                    .toInstant();
            return from.isBefore(until) ? Optional.of(new Range(code, new Period(from, until))) : Optional.empty();
        } catch (DateTimeParseException noSuchDay) {
            return Optional.empty();
        }
    }
}
