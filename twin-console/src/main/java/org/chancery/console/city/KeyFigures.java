package org.chancery.console.city;

import static org.chancery.console.city.Sight.span;

import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.Span;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import org.chancery.console.shell.OfficeTime;
import org.chancery.engine.Alerts;
import org.chancery.engine.Alerts.Alert;
import org.chancery.twin.Terms;

/** Shows six key city metrics, each linked to its details. */
class KeyFigures extends Patched {

    private static final long serialVersionUID = 1;
    private static final String NONE = "–";

    KeyFigures() {
        super("city-figures");
    }

    void show(Sight sight) {
        Survey.Totals totals = sight.survey().totals();
        CityAddress address = sight.address();
        List<Alert> alerts = sight.scene().alerts();
        long unseen = alerts.stream()
                .filter(alert -> alert.state() == Alerts.State.RAISED)
                .count();
        Optional<Spot> air = totals.air();
        OfficeTime time = sight.words().time();
        long today = sight.scene().cases().stream()
                .filter(open ->
                        time.date(open.started()).equals(time.date(sight.scene().moment())))
                .count();
        long overdue = sight.scene().cases().stream()
                .filter(open -> open.isOverdue(sight.scene().moment()))
                .count();
        // round down, so that it is never 100 while a device is silent
        String reporting = totals.devices() == 0
                ? NONE
                : sight.words().number(1000 * (totals.devices() - totals.silent()) / totals.devices() / 10.0);
        boolean mega = totals.power().orElse(0) >= 1000;
        String power = mega ? sight.words().number(totals.power().orElseThrow() / 1000) : whole(sight, totals.power());
        show(
                tile(
                        sight,
                        "alerts",
                        address.unchosen(),
                        "" + alerts.size(),
                        "",
                        sight.t("city.figure.alerts.more", unseen),
                        unseen > 0),
                tile(
                        sight,
                        "cases",
                        address.unchosen().on(Layer.CASES),
                        "" + sight.scene().cases().size(),
                        "",
                        overdue > 0
                                ? sight.t("city.figure.cases.overdue", overdue)
                                : sight.t("city.figure.cases.more", today),
                        overdue > 0),
                tile(
                        sight,
                        "speed",
                        address.on(Layer.TRAFFIC),
                        whole(sight, totals.speed()),
                        sight.words().unit(Terms.SPEED),
                        sight.t("city.figure.speed.more", totals.jammed()),
                        totals.jammed() > 0),
                tile(
                        sight,
                        "air",
                        address.on(Layer.AIR),
                        air.flatMap(Spot::trusted)
                                .map(aqi -> "" + Math.round(aqi))
                                .orElse(NONE),
                        "AQI",
                        air.map(sight.words()::name).orElse(""),
                        air.filter(spot -> spot.grade() == Grade.HIGHEST).isPresent()),
                tile(
                        sight,
                        "power",
                        address.on(Layer.ENERGY),
                        power,
                        mega ? "MW" : sight.words().unit(Terms.POWER),
                        sight.t("city.figure.power.more"),
                        false),
                tile(
                        sight,
                        "devices",
                        address.on(Layer.FACILITIES),
                        reporting,
                        "%",
                        sight.t("city.figure.devices.more", totals.doubted()),
                        false));
    }

    private static String whole(Sight sight, OptionalDouble amount) {
        return amount.isEmpty() ? NONE : sight.words().number(Math.round(amount.getAsDouble()));
    }

    private static Anchor tile(
            Sight sight, String key, CityAddress to, String amount, String unit, String more, boolean bad) {
        Span below = span("city-figure-more", more);
        if (bad) {
            below.getElement().setAttribute("data-icon", "warning");
        }
        Anchor tile = new Anchor(
                to.href(),
                span("city-figure-name", sight.t("city.figure." + key)),
                new Span(span("city-figure-amount", amount), span("hint", " " + unit)),
                below);
        tile.setId("city-figure-" + key);
        return tile;
    }
}
