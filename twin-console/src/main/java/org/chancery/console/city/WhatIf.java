package org.chancery.console.city;

import static org.chancery.console.city.Sight.hint;

import com.vaadin.flow.component.HtmlComponent;
import com.vaadin.flow.component.Text;
import com.vaadin.flow.component.UI;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H3;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Span;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.chancery.console.shell.Rows;
import org.chancery.engine.Dispatch.CityCase;
import org.chancery.twin.Forecasts;
import org.chancery.twin.Terms;

/** Simulates each plan's effect on a corridor, starting from the present. The plan is then chosen in a case. */
class WhatIf extends Div {

    private static final long serialVersionUID = 1;
    private static final Duration HORIZON = Duration.ofMinutes(15);

    private final transient Room room;
    private final NativeButton compare;
    private final Paragraph status = hint("");
    private final Div result = new Div();
    private final Patched next = new Patched("city-part");
    private String corridor = "";
    private String ground = "";
    private boolean busy;

    WhatIf(Room room) {
        this.room = room;
        setId("city-what-if");
        compare = new NativeButton(room.words().t("city.what-if.compare"), click -> begin());
        compare.setId("city-compare");
        compare.setClassName("action");
        status.getElement().setAttribute("role", "status");
        add(
                new H3(room.words().t("city.what-if")),
                hint(room.words().t("city.what-if.about", HORIZON.toMinutes())),
                compare,
                status,
                result,
                next);
    }

    /** @param cases the corridor's open cases */
    void show(Sight sight, Spot spot, List<CityCase> cases) {
        corridor = spot.id();
        boolean chooses = !ground.isEmpty() && room.offersActs(sight);
        next.show(cases.stream()
                .filter(open -> chooses)
                .limit(1)
                .map(open ->
                        new Paragraph(new Text(sight.t("city.what-if.in-case") + " "), sight.toCase(open.number())))
                .toList());
    }

    /** Returns the result of the last comparison, for use as a case's reason; empty if there was none. */
    String ground() {
        return ground;
    }

    private void begin() {
        if (busy) {
            return;
        }
        busy = true;
        HtmlComponent progress = new HtmlComponent("progress");
        progress.getElement().setAttribute("aria-hidden", "true");
        status.setText(room.words().t("city.what-if.running"));
        result.removeAll();
        result.add(progress);
        String asked = corridor;
        room.live()
                .beside(
                        UI.getCurrent(),
                        () -> room.twin().forecasts(room.actor()).compare(asked, HORIZON),
                        this::done,
                        trouble -> {
                            end("");
                            result.add(room.notice(trouble));
                        });
    }

    private void end(String said) {
        busy = false;
        status.setText(said);
        result.removeAll();
    }

    private void done(List<Forecasts.Outcome> outcomes) {
        Words words = room.words();
        if (outcomes.isEmpty()) {
            end(words.t("city.what-if.none"));
            return;
        }
        Forecasts.Outcome idle = outcomes.getFirst();
        Forecasts.Outcome best = Collections.min(outcomes, Comparator.comparing(Forecasts.Outcome::corridor));
        ground = words.t("city.what-if.best", plan(best), Math.round(best.corridor()), Math.round(idle.corridor()));
        end(ground);
        List<String> ways = Stream.of("corridor", "cross", "bus")
                .map(way -> words.t("city.what-if." + way))
                .toList();
        Rows rows = new Rows(
                words.t("city.what-if"),
                Stream.concat(Stream.of(words.t("city.what-if.plan")), ways.stream())
                        .toList());
        outcomes.forEach(one -> rows.row(
                new Span(plan(one)),
                trip(one.corridor(), idle.corridor(), one == idle),
                trip(one.cross(), idle.cross(), one == idle),
                trip(one.bus(), idle.bus(), one == idle)));
        Chart chart = new Chart();
        result.add(chart, rows);
        chart.bars(
                words,
                words.unit(Terms.TRAVEL_TIME),
                outcomes.stream().map(this::plan).toList(),
                List.of(
                        Chart.Series.bars(ways.get(0), outcomes.stream().map(Forecasts.Outcome::corridor)),
                        Chart.Series.bars(ways.get(1), outcomes.stream().map(Forecasts.Outcome::cross)),
                        Chart.Series.bars(ways.get(2), outcomes.stream().map(Forecasts.Outcome::bus))));
        room.changed().run();
    }

    private String plan(Forecasts.Outcome outcome) {
        return room.words().code("city.plan.", outcome.plan());
    }

    private Div trip(double seconds, double otherwise, boolean isIdle) {
        Div cell = new Div(new Div(room.words().value(Terms.TRAVEL_TIME, Math.round(seconds))));
        if (!isIdle && otherwise > 0) {
            String change = String.format(Locale.ROOT, "%+d\u00a0%%", Math.round(100 * (seconds / otherwise - 1)));
            cell.add(Sight.span("hint", change.replace('-', '−')));
        }
        return cell;
    }
}
