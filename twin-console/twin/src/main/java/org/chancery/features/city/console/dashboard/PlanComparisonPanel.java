package org.chancery.features.city.console.dashboard;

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
import org.chancery.console.shell.ActionButton;
import org.chancery.console.shell.DataTable;
import org.chancery.console.shell.Widgets;
import org.chancery.features.city.api.CityCaseService.CityCase;
import org.chancery.features.city.twin.CityVocabulary;
import org.chancery.features.city.twin.TrafficForecastService;

/** Simulates each plan's effect on a corridor, starting from the present. The plan is then chosen in a case. */
class PlanComparisonPanel extends Div {

    private static final Duration HORIZON = Duration.ofMinutes(15);

    private final transient CityContext context;
    private final NativeButton compare;
    private final Paragraph status = Widgets.hint("");
    private final Div result = new Div();
    private final DiffingContainer next = new DiffingContainer("city-part");
    private String corridor = "";
    private String summary = "";
    private boolean busy;

    PlanComparisonPanel(CityContext context) {
        this.context = context;
        setId("city-what-if");
        compare = new ActionButton("city-compare", context.formatter().t("city.what-if.compare"), this::start);
        status.getElement().setAttribute("role", "status");
        add(
                new H3(context.formatter().t("city.what-if")),
                Widgets.hint(context.formatter().t("city.what-if.about", HORIZON.toMinutes())),
                compare,
                status,
                result,
                next);
    }

    /** @param cases the corridor's open cases */
    void show(CityViewModel view, MapFeature feature, List<CityCase> cases) {
        corridor = feature.id();
        boolean canChoose = !summary.isEmpty() && context.canAct(view);
        next.show(cases.stream()
                .filter(open -> canChoose)
                .limit(1)
                .map(open ->
                        new Paragraph(new Text(view.t("city.what-if.in-case") + " "), view.caseLink(open.number())))
                .toList());
    }

    /** Returns the result of the last comparison, for use as a case's reason; empty if there was none. */
    String summary() {
        return summary;
    }

    private void start() {
        if (busy) {
            return;
        }
        busy = true;
        HtmlComponent progress = new HtmlComponent("progress");
        progress.getElement().setAttribute("aria-hidden", "true");
        status.setText(context.formatter().t("city.what-if.running"));
        result.removeAll();
        result.add(progress);
        String corridorId = corridor;
        context.live()
                .runAsync(
                        UI.getCurrent(),
                        () -> context.twin().forecasts(context.actor()).compare(corridorId, HORIZON),
                        this::showResults,
                        error -> {
                            finish("");
                            result.add(context.errorBanner(error));
                        });
    }

    private void finish(String message) {
        busy = false;
        status.setText(message);
        result.removeAll();
    }

    private void showResults(List<TrafficForecastService.Outcome> outcomes) {
        CityFormatter formatter = context.formatter();
        if (outcomes.isEmpty()) {
            finish(formatter.t("city.what-if.none"));
            return;
        }
        TrafficForecastService.Outcome baseline = outcomes.getFirst();
        TrafficForecastService.Outcome best =
                Collections.min(outcomes, Comparator.comparing(TrafficForecastService.Outcome::corridor));
        summary = formatter.t(
                "city.what-if.best", planName(best), Math.round(best.corridor()), Math.round(baseline.corridor()));
        finish(summary);
        List<String> routes = Stream.of("corridor", "cross", "bus")
                .map(route -> formatter.t("city.what-if." + route))
                .toList();
        DataTable rows = new DataTable(
                formatter.t("city.what-if"),
                Stream.concat(Stream.of(formatter.t("city.what-if.plan")), routes.stream())
                        .toList());
        outcomes.forEach(one -> rows.addRow(
                new Span(planName(one)),
                travelTimeCell(one.corridor(), baseline.corridor(), one == baseline),
                travelTimeCell(one.cross(), baseline.cross(), one == baseline),
                travelTimeCell(one.bus(), baseline.bus(), one == baseline)));
        CityChart chart = new CityChart();
        result.add(
                chart,
                rows,
                Widgets.hint(formatter.t(
                        "city.what-if.overall",
                        planName(best),
                        Math.round(best.overall()),
                        Math.round(baseline.overall()))));
        chart.showBars(
                formatter,
                formatter.unit(CityVocabulary.TRAVEL_TIME),
                outcomes.stream().map(this::planName).toList(),
                List.of(
                        CityChart.Series.bars(
                                routes.get(0), outcomes.stream().map(TrafficForecastService.Outcome::corridor)),
                        CityChart.Series.bars(
                                routes.get(1), outcomes.stream().map(TrafficForecastService.Outcome::cross)),
                        CityChart.Series.bars(
                                routes.get(2), outcomes.stream().map(TrafficForecastService.Outcome::bus))));
        context.onChange().run();
    }

    private String planName(TrafficForecastService.Outcome outcome) {
        return context.formatter().label("city.plan.", outcome.plan());
    }

    private Div travelTimeCell(double seconds, double baselineSeconds, boolean isBaseline) {
        Div cell = new Div(new Div(context.formatter().value(CityVocabulary.TRAVEL_TIME, Math.round(seconds))));
        if (!isBaseline && baselineSeconds > 0) {
            String change =
                    String.format(Locale.ROOT, "%+d\u00a0%%", Math.round(100 * (seconds / baselineSeconds - 1)));
            cell.add(Widgets.span("hint", change.replace('-', '−')));
        }
        return cell;
    }
}
