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
import org.chancery.engine.api.sla.BusinessCalendar;
import org.chancery.engine.spi.scenario.ScenarioStepException;

/**
 * The time format of scenarios: {@code 2026-11-23 09:00} in the office's zone, or {@code close} for its closing time.
 */
record ScenarioTimeFormat(ZoneId zone, LocalTime closing) {

    private static final ScenarioTimeFormat WITHOUT_CALENDAR =
            new ScenarioTimeFormat(ZoneId.of("Asia/Shanghai"), LocalTime.of(18, 0));
    private static final Pattern FORMAT = Pattern.compile("(\\d{4}-\\d\\d-\\d\\d) (\\d\\d:\\d\\d|close|下班)");

    static ScenarioTimeFormat of(Optional<BusinessCalendar> calendar) {
        return calendar.map(days -> new ScenarioTimeFormat(days.zone(), days.closingTime()))
                .orElse(WITHOUT_CALENDAR);
    }

    Instant parse(String text) {
        Matcher parts = FORMAT.matcher(text);
        try {
            if (parts.matches()) {
                LocalTime time = parts.group(2).contains(":") ? LocalTime.parse(parts.group(2)) : closing;
                return LocalDate.parse(parts.group(1)).atTime(time).atZone(zone).toInstant();
            }
        } catch (DateTimeParseException noSuchDay) {
            throw new ScenarioStepException("scenario.moment", "text", text);
        }
        throw new ScenarioStepException("scenario.moment", "text", text);
    }

    /** Formats with minute precision. */
    String format(Instant instant) {
        LocalDateTime local = LocalDateTime.ofInstant(instant, zone).truncatedTo(ChronoUnit.MINUTES);
        return local.toLocalDate() + " " + local.toLocalTime();
    }
}
