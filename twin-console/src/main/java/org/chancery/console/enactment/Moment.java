package org.chancery.console.enactment;

import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.format.DateTimeParseException;
import java.util.Optional;

/** The moment that an address asks about. */
public final class Moment {

    private Moment() {}

    /**
     * @param text an instant in ISO 8601, or a day in the office's zone: that stands for its end, and today for now
     * @return empty if it is neither
     */
    public static Optional<Instant> of(String text, ZoneId zone, Instant now) {
        try {
            if (text.contains("T")) {
                return Optional.of(Instant.parse(text));
            }
            LocalDate day = LocalDate.parse(text);
            boolean today = day.equals(LocalDate.ofInstant(now, zone));
            return Optional.of(
                    today ? now : day.atTime(LocalTime.MAX).atZone(zone).toInstant());
        } catch (DateTimeParseException neither) {
            return Optional.empty();
        }
    }
}
