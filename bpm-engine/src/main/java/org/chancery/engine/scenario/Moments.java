package org.chancery.engine.scenario;

import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.format.DateTimeParseException;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.chancery.engine.Counting;

/**
 * The time format of scenarios: {@code 2026-11-23 09:00} in the office's zone, or {@code close} for its closing time.
 */
record Moments(ZoneId zone, LocalTime closing) {

    private static final Moments WITHOUT_CALENDAR = new Moments(ZoneId.of("Asia/Shanghai"), LocalTime.of(18, 0));
    private static final Pattern WRITTEN = Pattern.compile("(\\d{4}-\\d\\d-\\d\\d) (\\d\\d:\\d\\d|close|下班)");

    static Moments of(Optional<Counting> counting) {
        return counting.map(days -> new Moments(days.zone(), days.closing())).orElse(WITHOUT_CALENDAR);
    }

    Instant read(String text) {
        Matcher parts = WRITTEN.matcher(text);
        try {
            if (parts.matches()) {
                LocalTime time = parts.group(2).contains(":") ? LocalTime.parse(parts.group(2)) : closing;
                return LocalDate.parse(parts.group(1)).atTime(time).atZone(zone).toInstant();
            }
        } catch (DateTimeParseException noSuchDay) {
            throw new Unmet("scenario.moment", "text", text);
        }
        throw new Unmet("scenario.moment", "text", text);
    }

    /** Formats with minute precision. */
    String write(Instant moment) {
        LocalDateTime local = LocalDateTime.ofInstant(moment, zone).truncatedTo(ChronoUnit.MINUTES);
        return local.toLocalDate() + " " + local.toLocalTime();
    }
}
