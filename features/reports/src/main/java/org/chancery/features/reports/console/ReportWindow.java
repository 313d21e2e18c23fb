package org.chancery.features.reports.console;

import java.time.DayOfWeek;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.time.temporal.TemporalAdjusters;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.chancery.features.reports.api.StatisticsService.Period;

/**
 * A look-back period: a number of full minutes, hours, days, weeks or months in the office's zone, plus the current
 * one.
 */
enum ReportWindow {
    MINUTES("5m", 5, ChronoUnit.MINUTES, 1),
    HOUR("1h", 12, ChronoUnit.MINUTES, 5),
    DAY("24h", 24, ChronoUnit.HOURS, 1),
    WEEK("7d", 7, ChronoUnit.DAYS, 1),
    MONTH("30d", 30, ChronoUnit.DAYS, 1),
    QUARTER("13w", 13, ChronoUnit.WEEKS, 1),
    YEAR("1y", 12, ChronoUnit.MONTHS, 1);

    /** The value used in URLs. */
    final String code;

    private final int fullSlots;
    private final ChronoUnit unit;
    private final int width;

    ReportWindow(String code, int fullSlots, ChronoUnit unit, int width) {
        this.code = code;
        this.fullSlots = fullSlots;
        this.unit = unit;
        this.width = width;
    }

    /** Defaults to the 30-day window if the code is unknown. */
    static ReportWindow fromCode(String code) {
        return Stream.of(values())
                .filter(window -> window.code.equals(code))
                .findFirst()
                .orElse(MONTH);
    }

    /** Returns contiguous slots, oldest first. The last contains the current time. */
    List<Period> slots(Instant now, ZoneId zone) {
        ZonedDateTime start = currentSlotStart(now.atZone(zone));
        List<Period> slots = new ArrayList<>();
        for (int back = fullSlots; back >= 0; back--) {
            Instant until = back == 0
                    ? now.plusMillis(1)
                    : start.minus((back - 1L) * width, unit).toInstant();
            slots.add(new Period(start.minus((long) back * width, unit).toInstant(), until));
        }
        return slots;
    }

    Period period(Instant now, ZoneId zone) {
        List<Period> slots = slots(now, zone);
        return new Period(slots.getFirst().from(), slots.getLast().until());
    }

    private ZonedDateTime currentSlotStart(ZonedDateTime now) {
        return switch (unit) {
            case MINUTES -> now.truncatedTo(unit).minusMinutes(now.getMinute() % width);
            case WEEKS -> now.truncatedTo(ChronoUnit.DAYS).with(TemporalAdjusters.previousOrSame(DayOfWeek.MONDAY));
            case MONTHS -> now.truncatedTo(ChronoUnit.DAYS).withDayOfMonth(1);
            default -> now.truncatedTo(unit);
        };
    }

    /** Returns a short axis label for the start of a slot. */
    String label(Period slot, ZoneId zone, Locale locale) {
        boolean english = locale.getLanguage().equals("en");
        String pattern = switch (unit) {
            case MINUTES -> "HH:mm";
            case HOURS -> english ? "d MMM HH:mm" : "M月d日 HH:mm";
            case MONTHS -> english ? "MMM yyyy" : "yyyy年M月";
            default -> english ? "d MMM" : "M月d日";
        };
        return DateTimeFormatter.ofPattern(pattern, Locale.UK)
                .format(slot.from().atZone(zone));
    }
}
