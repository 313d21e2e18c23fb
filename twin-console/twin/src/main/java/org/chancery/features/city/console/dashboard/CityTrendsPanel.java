package org.chancery.features.city.console.dashboard;

import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H2;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.chancery.console.shell.Widgets;
import org.chancery.features.city.twin.CityDomain;
import org.chancery.features.city.twin.TwinReadModel;

/** The video wall's trends: for each of a few layers, the last hours of the sensors that now read worst. */
class CityTrendsPanel extends Div {

    private static final int MAX_TRENDS = 3;
    private static final int MAX_SENSORS = 3;
    private static final int MAX_POINTS = 360;
    private static final int HOURS = 3;

    private final List<DiffingContainer> headings = new ArrayList<>();
    private final List<CityChart> charts = new ArrayList<>();

    CityTrendsPanel() {
        setClassName("city-trends");
        for (int i = 0; i < MAX_TRENDS; i++) {
            headings.add(new DiffingContainer("city-part"));
            charts.add(new CityChart());
            add(new Div(headings.getLast(), charts.getLast()));
        }
    }

    /** Without a declared layout, it charts the shown layers first, and then others that have readings. */
    void show(CityViewModel view, TwinReadModel readModel) {
        List<String> layers = view.wall()
                .map(CityDomain.Wall::trends)
                .orElseGet(() -> Stream.concat(view.layers().stream(), view.snapshot().offeredLayers().stream())
                        .distinct()
                        .filter(layer -> sensors(view, layer).findAny().isPresent())
                        .limit(MAX_TRENDS)
                        .toList());
        for (int i = 0; i < MAX_TRENDS; i++) {
            getComponentAt(i).setVisible(i < layers.size());
            if (i < layers.size()) {
                showTrend(view, readModel, layers.get(i), headings.get(i), charts.get(i));
            }
        }
    }

    private static void showTrend(
            CityViewModel view, TwinReadModel readModel, String layer, DiffingContainer heading, CityChart chart) {
        CityFormatter formatter = view.formatter();
        String attribute = view.layer(layer).attribute();
        Instant until = view.situation().time().plusMillis(1);
        List<MapFeature> worst = sensors(view, layer)
                .sorted(Comparator.comparing(sensor ->
                        -view.layer(layer).severity(sensor.trustedValue().orElseThrow())))
                .limit(MAX_SENSORS)
                .toList();
        heading.show(
                new H2(view.t("city.trend", formatter.attribute(attribute), HOURS)),
                Widgets.hint(
                        worst.isEmpty()
                                ? view.t("city.grade.silent")
                                : view.t(
                                        view.layer(layer).lowIsWorse() ? "city.trend.lowest" : "city.trend.highest",
                                        formatter.value(
                                                attribute,
                                                worst.getFirst().trustedValue().orElseThrow()))));
        chart.showLines(
                formatter,
                formatter.unit(attribute),
                worst.stream()
                        .map(sensor -> CityChart.Series.of(
                                formatter.name(sensor),
                                readModel.readings(
                                        sensor.id(),
                                        attribute,
                                        until.minus(Duration.ofHours(HOURS)),
                                        until,
                                        MAX_POINTS)))
                        .toList(),
                Optional.empty());
    }

    /** A household's device has no value here, because the snapshot withholds its readings. */
    private static Stream<MapFeature> sensors(CityViewModel view, String layer) {
        String attribute = view.layer(layer).attribute();
        return view.snapshot()
                .inLayer(layer)
                .filter(feature ->
                        view.domains().reading(feature.type(), attribute).isPresent()
                                && feature.trustedValue().isPresent()
                                && feature.amount().orElseThrow().attribute().equals(attribute));
    }
}
