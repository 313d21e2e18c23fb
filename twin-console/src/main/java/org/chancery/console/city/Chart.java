package org.chancery.console.city;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.chancery.twin.Quality;
import org.chancery.twin.Reading;

/** A chart, hidden from screen readers. Callers must also provide its content as text. */
class Chart extends Scripted {

    private static final long serialVersionUID = 1;

    record Series(String name, List<Point> points) {

        /** Uses only numeric readings that were not rejected, since rejected values would distort the scale. */
        static Series of(String name, List<Reading> readings) {
            return new Series(
                    name,
                    readings.stream()
                            .filter(one ->
                                    one.number().isPresent() && one.quality().verdict() != Quality.Verdict.REJECT)
                            .map(one -> new Point(
                                    one.at().toEpochMilli(),
                                    one.number().orElseThrow(),
                                    one.quality() != Quality.TRUSTED))
                            .toList());
        }

        static Series bars(String name, Stream<Double> values) {
            return new Series(
                    name, values.map(value -> new Point(0, value, false)).toList());
        }
    }

    /** @param at epoch milliseconds */
    record Point(long at, double value, boolean doubted) {}

    Chart() {
        super("chart");
        getElement().setAttribute("aria-hidden", "true");
    }

    void lines(Words words, String unit, List<Series> series, Optional<Double> threshold) {
        List<Object> limit = threshold.stream()
                .<Object>map(value -> Map.of("value", value, "name", words.t("city.threshold", words.number(value))))
                .toList();
        getStyle().set("height", 9 + (series.size() > 1 ? series.size() : 0) + "rem");
        show(words, unit, List.of(), series, limit);
    }

    void bars(Words words, String unit, List<String> categories, List<Series> series) {
        getStyle().set("height", categories.size() * (series.size() + 0.5) + (series.size() > 1 ? 1.5 : 0) + "rem");
        show(words, unit, categories, series, List.of());
    }

    private void show(Words words, String unit, List<String> categories, List<Series> series, List<Object> limit) {
        boolean empty = series.stream().allMatch(one -> one.points().isEmpty());
        getElement().setAttribute("data-empty", empty);
        if (!empty) {
            Map<String, Object> all = new HashMap<>(words.forScripts());
            all.putAll(Map.of("unit", unit, "categories", categories, "series", series, "threshold", limit));
            tell(all);
        }
    }
}
