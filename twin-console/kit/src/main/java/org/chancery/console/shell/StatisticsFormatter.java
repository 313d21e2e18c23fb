package org.chancery.console.shell;

import com.vaadin.flow.i18n.I18NProvider;
import java.text.NumberFormat;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;

/** Formats counts, percentages and durations for a locale. */
public record StatisticsFormatter(Locale locale) {

    public static final String NONE = "–";

    public String count(long count) {
        return NumberFormat.getIntegerInstance(locale).format(count);
    }

    /** Rounds down to a tenth of a percent, so that only a complete count shows as 100%. */
    public String percentage(long part, long total) {
        return total == 0 ? NONE : NumberFormat.getInstance(locale).format(part * 1000 / total / 10.0) + "%";
    }

    public String duration(Optional<Duration> duration) {
        return duration.map(this::duration).orElse(NONE);
    }

    /** Formats the two largest units, rounding up so that a value above a target never looks equal to it. */
    public String duration(Duration duration) {
        long millis = duration.toMillis();
        if (millis < 1000) {
            return I18NProvider.translate(locale, "figures.millis", millis);
        }
        long seconds = Math.ceilDiv(millis, 1000);
        long minutes = Math.ceilDiv(seconds, 60);
        long hours = Math.ceilDiv(minutes, 60);
        if (seconds < 3600) {
            return formatTwoUnits(seconds / 60, "figures.minutes", seconds % 60, "figures.seconds");
        }
        return minutes < 24 * 60
                ? formatTwoUnits(minutes / 60, "figures.hours", minutes % 60, "figures.minutes")
                : formatTwoUnits(hours / 24, "figures.days", hours % 24, "figures.hours");
    }

    private String formatTwoUnits(long large, String largeUnit, long small, String smallUnit) {
        String first = large == 0 ? "" : I18NProvider.translate(locale, largeUnit, large);
        String second = small == 0 ? "" : I18NProvider.translate(locale, smallUnit, small);
        return (first + " " + second).strip();
    }
}
