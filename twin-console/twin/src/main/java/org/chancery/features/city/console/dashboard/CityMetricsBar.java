package org.chancery.features.city.console.dashboard;

import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.Span;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.chancery.console.shell.DateTimeFormats;
import org.chancery.console.shell.Widgets;
import org.chancery.features.alerts.AlertService;
import org.chancery.features.alerts.AlertService.Alert;
import org.chancery.features.city.twin.CityDomain;
import org.chancery.features.city.twin.CityDomains;

/** Shows the headline figures, each linked to its details: those of the domains, and alerts, cases and devices. */
class CityMetricsBar extends DiffingContainer {

    private static final String NONE = "–";

    /** More do not fit above the map. A wall chooses its own. */
    private static final int MAX_DECLARED = 7;

    /** @param note the line below the amount */
    private record Tile(
            String name, CityViewLocation target, String amount, String unit, String note, boolean warning) {}

    CityMetricsBar() {
        super("city-figures");
    }

    void show(CityViewModel view) {
        List<String> keys = view.wall().map(CityDomain.Wall::figures).orElseGet(() -> usualFigures(view));
        show(keys.stream()
                .filter(key -> isRelevant(view, key))
                .map(key -> render(
                        key,
                        switch (key) {
                            case "alerts" -> alerts(view);
                            case "cases" -> cases(view);
                            case "devices" -> devices(view);
                            default ->
                                declared(view, view.domains().all().figures().get(key));
                        }))
                .toList());
    }

    /** Every city has the built-in figures, but not the devices for them. */
    private static boolean isRelevant(CityViewModel view, String key) {
        CityDomain.Figure builtIn = CityDomains.BUILT_IN.all().figures().get(key);
        return builtIn == null || view.snapshot().hasDeviceFor(builtIn);
    }

    /** If there are too many, those of the shown layers are kept. */
    private static List<String> usualFigures(CityViewModel view) {
        Map<String, CityDomain.Figure> all = view.domains().all().figures();
        List<String> layers = view.snapshot().offeredLayers();
        List<String> kept = all.keySet().stream()
                .filter(key -> layers.contains(all.get(key).layer()) && isRelevant(view, key))
                .sorted(Comparator.comparing(
                        key -> !view.layers().contains(all.get(key).layer())))
                .limit(MAX_DECLARED)
                .toList();
        return Stream.of(
                        Stream.of("alerts", "cases"),
                        all.keySet().stream().filter(kept::contains),
                        Stream.of("devices"))
                .flatMap(keys -> keys)
                .toList();
    }

    private static Tile alerts(CityViewModel view) {
        List<Alert> alerts = view.situation().alerts();
        long unacknowledged = alerts.stream()
                .filter(alert -> alert.state() == AlertService.State.RAISED)
                .count();
        return new Tile(
                view.t("city.figure.alerts"),
                view.location().withoutSelection(),
                "" + alerts.size(),
                "",
                view.t("city.figure.alerts.more", unacknowledged),
                unacknowledged > 0);
    }

    private static Tile cases(CityViewModel view) {
        CitySituation situation = view.situation();
        DateTimeFormats time = view.formatter().time();
        long today = situation.cases().stream()
                .filter(open -> time.toLocalDate(open.started()).equals(time.toLocalDate(situation.time())))
                .count();
        long overdue = situation.cases().stream()
                .filter(open -> open.isOverdue(situation.time()))
                .count();
        return new Tile(
                view.t("city.figure.cases"),
                view.location().withoutSelection().withLayer(MapLayer.CASES),
                "" + situation.cases().size(),
                "",
                overdue > 0 ? view.t("city.figure.cases.overdue", overdue) : view.t("city.figure.cases.more", today),
                overdue > 0);
    }

    private static Tile devices(CityViewModel view) {
        CityMapSnapshot.Totals totals = view.snapshot().totals();
        // round down, so that it is never 100 while a device is silent
        String reporting = totals.devices() == 0
                ? NONE
                : view.formatter().number(1000 * (totals.devices() - totals.silent()) / totals.devices() / 10.0);
        return new Tile(
                view.t("city.figure.devices"),
                view.location().withLayer(MapLayer.FACILITIES),
                reporting,
                "%",
                view.t("city.figure.devices.more", totals.suspect()),
                false);
    }

    private static Tile declared(CityViewModel view, CityDomain.Figure figure) {
        CityFormatter formatter = view.formatter();
        Optional<CityMapSnapshot.FigureValue> found = view.snapshot().figure(figure);
        Optional<MapFeature> extreme = found.map(CityMapSnapshot.FigureValue::extreme)
                .filter(_ -> figure.statistic() == CityDomain.Statistic.MAX
                        || figure.statistic() == CityDomain.Statistic.MIN);
        Optional<CityDomain.Text> thousands = figure.thousands()
                .filter(_ -> found.filter(it -> it.value() >= 1000).isPresent());
        String amount = found.map(it ->
                        thousands.isPresent() ? formatter.number(it.value() / 1000) : formatter.rounded(it.value()))
                .orElse(NONE);
        String unit = thousands.map(formatter::text).orElse(formatter.unit(figure.attribute()));
        String note = figure.note()
                .map(formatter::text)
                .filter(text -> found.isPresent() || !text.contains("{0}")) // without readings, the number is unknown
                .or(() -> extreme.map(formatter::name))
                .orElse("");
        long worst = note.contains("{0}")
                ? view.snapshot()
                        .counted(figure.layer())
                        .filter(feature -> feature.grade() == ConditionGrade.HIGHEST)
                        .count()
                : 0;
        return new Tile(
                formatter.text(figure.label()),
                view.location().withLayer(figure.layer()),
                amount,
                unit.isEmpty() ? formatter.attribute(figure.attribute()) : unit,
                note.replace("{0}", formatter.number(worst)),
                worst > 0
                        || extreme.filter(feature -> feature.grade() == ConditionGrade.HIGHEST)
                                .isPresent());
    }

    private static Anchor render(String key, Tile tile) {
        Span below = Widgets.span("city-figure-more", tile.note());
        if (tile.warning()) {
            below.getElement().setAttribute("data-icon", "warning");
        }
        Anchor link = new Anchor(
                tile.target().href(),
                Widgets.span("city-figure-name", tile.name()),
                new Span(Widgets.span("city-figure-amount", tile.amount()), Widgets.span("hint", " " + tile.unit())),
                below);
        link.setId("city-figure-" + key);
        return link;
    }
}
