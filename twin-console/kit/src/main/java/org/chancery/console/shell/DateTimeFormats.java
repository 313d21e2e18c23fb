package org.chancery.console.shell;

import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.Locale;

/** Formats instants in the office's time zone. */
public final class DateTimeFormats {

    private final ZoneId zone;

    public DateTimeFormats(ZoneId zone) {
        this.zone = zone;
    }

    public ZoneId zone() {
        return zone;
    }

    /** Formats the date and time to the minute. */
    public String dateTime(Instant at, Locale locale) {
        return format(at, locale, "yyyy年M月d日 HH:mm", "d MMM yyyy, HH:mm");
    }

    /** Formats the date and time to the second, for the case history. */
    public String dateTimeWithSeconds(Instant at, Locale locale) {
        return format(at, locale, "yyyy年M月d日 HH:mm:ss", "d MMM yyyy, HH:mm:ss");
    }

    /** Formats the date with its weekday, as used for deadlines. */
    public String longDate(Instant at, Locale locale) {
        return format(at, locale, "yyyy年M月d日 EEEE", "EEEE d MMMM yyyy");
    }

    public LocalDate toLocalDate(Instant at) {
        return at.atZone(zone).toLocalDate();
    }

    private String format(Instant at, Locale locale, String zh, String en) {
        boolean english = locale.getLanguage().equals("en");
        return DateTimeFormatter.ofPattern(english ? en : zh, english ? Locale.UK : Locale.SIMPLIFIED_CHINESE)
                .format(at.atZone(zone));
    }

    /** Formats a time such as 17:30, the same in every language. */
    public String timeOfDay(Instant at) {
        return "%tR".formatted(at.atZone(zone));
    }
}
