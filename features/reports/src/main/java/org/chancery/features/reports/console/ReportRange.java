package org.chancery.features.reports.console;

import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.format.DateTimeParseException;
import java.util.Optional;
import org.chancery.features.reports.api.StatisticsService.Period;

/** A period as encoded in a URL: a {@link ReportWindow}, or a date range such as {@code 2026-11-01..2026-11-23}. */
record ReportRange(String code, Period period) {

    /** Defaults to the 30-day window if the code is invalid. */
    static ReportRange parse(String code, Instant now, ZoneId zone) {
        ReportWindow window = ReportWindow.fromCode(code);
        return parseDays(code, zone).orElseGet(() -> new ReportRange(window.code, window.period(now, zone)));
    }

    /** Parses two dates in the office's zone. Returns empty if they are invalid or in the wrong order. */
    static Optional<ReportRange> parseDays(String code, ZoneId zone) {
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
            return from.isBefore(until)
                    ? Optional.of(new ReportRange(code, new Period(from, until)))
                    : Optional.empty();
        } catch (DateTimeParseException noSuchDay) {
            return Optional.empty();
        }
    }
}
