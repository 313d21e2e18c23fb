package org.chancery.console.shell;

import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.format.DateTimeParseException;
import java.util.Optional;

/** Parses the point in time given in a URL. */
public final class QueryTimeParser {

    private QueryTimeParser() {}

    /**
     * @param text an ISO 8601 instant, or a date in the office's zone, which means the end of that day, or now if it is
     *     today
     * @return empty if the text is invalid
     */
    public static Optional<Instant> parse(String text, ZoneId zone, Instant now) {
        try {
            if (text.contains("T")) {
                return Optional.of(Instant.parse(text));
            }
            LocalDate day = LocalDate.parse(text);
            boolean today = day.equals(LocalDate.ofInstant(now, zone));
            return Optional.of(
                    today ? now : day.atTime(LocalTime.MAX).atZone(zone).toInstant());
        } catch (DateTimeParseException invalid) {
            return Optional.empty();
        }
    }
}
