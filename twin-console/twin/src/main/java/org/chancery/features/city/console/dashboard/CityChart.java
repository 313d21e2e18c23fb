package org.chancery.features.city.console.dashboard;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.chancery.features.city.twin.ReadingQuality;
import org.chancery.features.city.twin.SensorReading;

/** A chart, hidden from screen readers. Callers must also provide its content as text. */
class CityChart extends ClientRenderedComponent {

    record Series(String name, List<Point> points) {

        /** Uses only numeric readings that were not rejected, since rejected values would distort the scale. */
        static Series of(String name, List<SensorReading> readings) {
            return new Series(
                    name,
                    readings.stream()
                            .filter(one -> one.number().isPresent()
                                    && one.quality().verdict() != ReadingQuality.Verdict.REJECT)
                            .map(one -> new Point(
                                    one.at().toEpochMilli(),
                                    one.number().orElseThrow(),
                                    one.quality() != ReadingQuality.TRUSTED))
                            .toList());
        }

        static Series bars(String name, Stream<Double> values) {
            return new Series(
                    name, values.map(value -> new Point(0, value, false)).toList());
        }
    }

    /** @param at epoch milliseconds */
    record Point(long at, double value, boolean doubted) {}

    CityChart() {
        super("chart");
        getElement().setAttribute("aria-hidden", "true");
    }

    void showLines(CityFormatter formatter, String unit, List<Series> series, Optional<Double> threshold) {
        List<Object> limit = threshold.stream()
                .<Object>map(
                        value -> Map.of("value", value, "name", formatter.t("city.threshold", formatter.number(value))))
                .toList();
        getStyle().set("height", 9 + (series.size() > 1 ? series.size() : 0) + "rem");
        show(formatter, unit, List.of(), series, limit);
    }

    void showBars(CityFormatter formatter, String unit, List<String> categories, List<Series> series) {
        getStyle().set("height", categories.size() * (series.size() + 0.5) + (series.size() > 1 ? 1.5 : 0) + "rem");
        show(formatter, unit, categories, series, List.of());
    }

    private void show(
            CityFormatter formatter, String unit, List<String> categories, List<Series> series, List<Object> limit) {
        boolean empty = series.stream().allMatch(one -> one.points().isEmpty());
        getElement().setAttribute("data-empty", empty);
        if (!empty) {
            Map<String, Object> state = new HashMap<>(formatter.clientSettings());
            state.putAll(Map.of("unit", unit, "categories", categories, "series", series, "threshold", limit));
            sendState(state);
        }
    }
}
