package org.chancery.features.city.console.dashboard;

import java.time.LocalTime;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.chancery.console.shell.LabelledField;
import org.chancery.engine.api.EngineException;
import org.chancery.features.city.traffic.DailyPeriod;

/** Asks which traffic a forecast is for: the present, or that of a {@link DailyPeriod}. */
record DailyPeriodFields(LabelledField days, LabelledField from, LabelledField hours) {

    private static final String NOW = "now";
    private static final List<String> DAYS = List.of(NOW, "weekdays", "weekends");
    private static final List<String> HOURS = List.of("1", "1.5", "2", "3", "4");
    private static final List<String> STARTS = IntStream.range(0, 48)
            .mapToObj(half -> LocalTime.MIDNIGHT.plusMinutes(30L * half).toString())
            .toList();

    static DailyPeriodFields create(CityFormatter formatter) {
        DailyPeriodFields fields = new DailyPeriodFields(
                select(formatter, "days", DAYS, days -> formatter.t("city.period.days." + days)),
                select(formatter, "from", STARTS, UnaryOperator.identity()),
                select(formatter, "hours", HOURS, UnaryOperator.identity()));
        fields.showTimes(false);
        fields.days
                .inputElement()
                .addPropertyChangeListener(
                        "value",
                        "change",
                        _ -> fields.showTimes(!List.of("", NOW).contains(fields.days.value())));
        return fields;
    }

    private static LabelledField select(
            CityFormatter formatter, String name, List<String> options, UnaryOperator<String> labels) {
        return LabelledField.select(
                "city-period-" + name,
                formatter.t("city.period." + name),
                formatter.t("city.act.unchosen"),
                options,
                labels);
    }

    private void showTimes(boolean shown) {
        for (LabelledField field : List.of(from, hours)) {
            field.setVisible(shown);
            field.inputElement().setAttribute("aria-required", String.valueOf(shown));
        }
    }

    List<LabelledField> all() {
        return List.of(days, from, hours);
    }

    /** Returns the variables of a case; none for the present. */
    Map<String, String> toFacts() {
        if (days.value().equals(NOW)) {
            return Map.of();
        }
        if (!DAYS.contains(days.value()) || !STARTS.contains(from.value()) || !HOURS.contains(hours.value())) {
            throw new EngineException.InvalidInput("", "city.act.unfilled", Map.of());
        }
        return Map.of("days", days.value(), "from", from.value(), "hours", hours.value());
    }

    /** Returns empty for the present. */
    Optional<DailyPeriod> toPeriod() {
        return toFacts().isEmpty()
                ? Optional.empty()
                : Optional.of(DailyPeriod.parse(days.value(), from.value(), hours.value()));
    }
}
