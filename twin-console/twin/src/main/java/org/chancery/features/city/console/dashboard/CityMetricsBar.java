package org.chancery.features.city.console.dashboard;

import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.Span;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import org.chancery.console.shell.DateTimeFormats;
import org.chancery.console.shell.Widgets;
import org.chancery.features.alerts.AlertService;
import org.chancery.features.alerts.AlertService.Alert;
import org.chancery.features.city.twin.CityVocabulary;

/** Shows six key city metrics, each linked to its details. */
class CityMetricsBar extends DiffingContainer {

    private static final String NONE = "–";

    CityMetricsBar() {
        super("city-figures");
    }

    void show(CityViewModel view) {
        CityMapSnapshot.Totals totals = view.snapshot().totals();
        CityViewLocation location = view.location();
        List<Alert> alerts = view.situation().alerts();
        long unacknowledged = alerts.stream()
                .filter(alert -> alert.state() == AlertService.State.RAISED)
                .count();
        Optional<MapFeature> air = totals.air();
        DateTimeFormats time = view.formatter().time();
        long today = view.situation().cases().stream()
                .filter(open -> time.toLocalDate(open.started())
                        .equals(time.toLocalDate(view.situation().time())))
                .count();
        long overdue = view.situation().cases().stream()
                .filter(open -> open.isOverdue(view.situation().time()))
                .count();
        // round down, so that it is never 100 while a device is silent
        String reporting = totals.devices() == 0
                ? NONE
                : view.formatter().number(1000 * (totals.devices() - totals.silent()) / totals.devices() / 10.0);
        boolean mega = totals.power().orElse(0) >= 1000;
        String power = mega
                ? view.formatter().number(totals.power().orElseThrow() / 1000)
                : formatRounded(view, totals.power());
        show(
                tile(
                        view,
                        "alerts",
                        location.withoutSelection(),
                        "" + alerts.size(),
                        "",
                        view.t("city.figure.alerts.more", unacknowledged),
                        unacknowledged > 0),
                tile(
                        view,
                        "cases",
                        location.withoutSelection().withLayer(MapLayer.CASES),
                        "" + view.situation().cases().size(),
                        "",
                        overdue > 0
                                ? view.t("city.figure.cases.overdue", overdue)
                                : view.t("city.figure.cases.more", today),
                        overdue > 0),
                tile(
                        view,
                        "speed",
                        location.withLayer(MapLayer.TRAFFIC),
                        formatRounded(view, totals.speed()),
                        view.formatter().unit(CityVocabulary.SPEED),
                        view.t("city.figure.speed.more", totals.jammed()),
                        totals.jammed() > 0),
                tile(
                        view,
                        "air",
                        location.withLayer(MapLayer.AIR),
                        air.flatMap(MapFeature::trustedValue)
                                .map(aqi -> "" + Math.round(aqi))
                                .orElse(NONE),
                        "AQI",
                        air.map(view.formatter()::name).orElse(""),
                        air.filter(feature -> feature.grade() == ConditionGrade.HIGHEST)
                                .isPresent()),
                tile(
                        view,
                        "power",
                        location.withLayer(MapLayer.ENERGY),
                        power,
                        mega ? "MW" : view.formatter().unit(CityVocabulary.POWER),
                        view.t("city.figure.power.more"),
                        false),
                tile(
                        view,
                        "devices",
                        location.withLayer(MapLayer.FACILITIES),
                        reporting,
                        "%",
                        view.t("city.figure.devices.more", totals.suspect()),
                        false));
    }

    private static String formatRounded(CityViewModel view, OptionalDouble amount) {
        return amount.isEmpty() ? NONE : view.formatter().number(Math.round(amount.getAsDouble()));
    }

    private static Anchor tile(
            CityViewModel view,
            String key,
            CityViewLocation to,
            String amount,
            String unit,
            String detail,
            boolean warning) {
        Span below = Widgets.span("city-figure-more", detail);
        if (warning) {
            below.getElement().setAttribute("data-icon", "warning");
        }
        Anchor tile = new Anchor(
                to.href(),
                Widgets.span("city-figure-name", view.t("city.figure." + key)),
                new Span(Widgets.span("city-figure-amount", amount), Widgets.span("hint", " " + unit)),
                below);
        tile.setId("city-figure-" + key);
        return tile;
    }
}
