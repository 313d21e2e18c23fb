package org.chancery.features.city.console.dashboard;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Span;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.chancery.console.shell.Widgets;
import org.chancery.features.city.console.dashboard.CityMapComponent.RoadOverlay;
import org.chancery.features.city.console.dashboard.CityViewLocation.Param;
import org.chancery.features.city.planning.Obstruction;
import org.chancery.features.city.planning.PlanningException;
import org.chancery.features.city.planning.TrafficForecast;
import org.chancery.features.city.planning.TrafficForecast.Alternative;
import org.chancery.features.city.planning.TrafficForecast.Range;
import org.chancery.features.city.planning.TrafficForecast.RoadChange;
import org.chancery.features.city.traffic.ForecastDocument;
import org.chancery.features.city.twin.CaseArtifact;
import org.chancery.features.city.twin.CityVocabulary;

/** Compares the alternatives of a traffic forecast, and shows on the map which roads one of them changes. */
class ForecastPanel extends CityDetailPanel {

    private final Paragraph status = new Paragraph();
    private final DiffingContainer content = new DiffingContainer("city-part");
    private transient List<RoadOverlay> overlay = List.of();

    ForecastPanel(CityContext context) {
        super(context);
        setId("city-forecast");
        status.getElement().setAttribute("role", "status");
        add(status, content);
    }

    /** Returns a link to the latest forecast among a case's artifacts. */
    static Optional<Anchor> linkToLatest(List<CaseArtifact> artifacts, CityFormatter formatter) {
        return artifacts.reversed().stream()
                .filter(artifact -> artifact.kind() == CaseArtifact.Kind.FORECAST)
                .findFirst()
                .map(artifact -> CityViewModel.link(
                        CityViewLocation.DEFAULT.with(Param.FORECAST, artifact.hash()),
                        formatter.t("city.forecast.link")));
    }

    @Override
    Optional<String> show(CityViewModel view) {
        showHeader(view, view.t("city.forecast"));
        Optional<Future<ForecastDocument>> found =
                context.forecasts().find(context.actor(), view.location().get(Param.FORECAST));
        String text = found.map(answer -> switch (answer.state()) {
                    case RUNNING -> view.t("city.forecast.running");
                    case SUCCESS -> showForecast(view, answer.resultNow());
                    case FAILED ->
                        answer.exceptionNow() instanceof PlanningException reason
                                ? view.t(reason.messageKey(), reason.detail())
                                : view.t("city.forecast.failed");
                    case CANCELLED -> view.t("city.forecast.failed");
                })
                .orElseGet(() -> view.t("city.forecast.unknown"));
        if (!text.equals(status.getText())) { // a screen reader announces every change
            status.setText(text);
        }
        return Optional.empty();
    }

    @Override
    List<RoadOverlay> overlay() {
        return overlay;
    }

    /** @return the result in one sentence */
    private String showForecast(CityViewModel view, ForecastDocument document) {
        TrafficForecast forecast = document.forecast();
        Alternative chosen = forecast.alternatives().stream()
                .filter(it -> it.plan().name().equals(view.location().get(Param.PLAN)))
                .findFirst()
                .or(forecast::recommended)
                .orElse(forecast.alternatives().getFirst());
        List<Component> parts = new ArrayList<>();
        document.obstructions().forEach(obstruction -> parts.add(new Paragraph(describe(view, obstruction))));
        forecast.overloadedRoads()
                .forEach(edge -> parts.add(new Paragraph(view.t("city.plan.overloaded", view.name(roadId(edge))))));
        if (chosen.stranded() > 0) {
            parts.add(Widgets.box("inset", new Span(view.t("city.forecast.stranded", chosen.stranded()))));
        }
        if (chosen.trips().unfinished() + chosen.trips().teleports()
                > 0.02 * chosen.trips().trips()) {
            parts.add(Widgets.box("inset", new Span(view.t("city.forecast.standstill"))));
        }
        if (forecast.alternatives().size() > 1) {
            parts.add(section(
                    view.t("city.forecast.plans"),
                    forecast.alternatives().stream()
                            .map(it -> planEntry(view, forecast, it, chosen))
                            .toList()));
        }
        parts.add(shortSection(view, "city.forecast.roads", chosen.roads(), road -> roadEntry(view, road)));
        parts.add(Widgets.hint(view.t(
                "city.forecast.basis",
                view.formatter().time().dateTime(document.counted().from(), getLocale()),
                view.formatter().time().timeOfDay(document.counted().until()),
                forecast.fit())));
        content.show(parts);
        overlay = Stream.concat(
                        chosen.roads().stream()
                                .flatMap(road -> toOverlay(
                                        view,
                                        road.edge(),
                                        trend(road.seconds()),
                                        view.t(
                                                "city.forecast.label",
                                                road.seconds().mean()))),
                        document.obstructions().stream().flatMap(it -> toOverlay(view, it.edge(), "obstructed", "")))
                .toList();
        return view.t("city.forecast.result." + trend(chosen.percent()), percent(view, chosen.percent()));
    }

    private static String describe(CityViewModel view, Obstruction obstruction) {
        return view.t(
                "city.forecast.assumes." + (obstruction.closed() ? "closed" : "lane"),
                view.name(roadId(obstruction.edge())));
    }

    private static Div planEntry(
            CityViewModel view, TrafficForecast forecast, Alternative alternative, Alternative chosen) {
        String name = alternative.plan().name();
        String timings = view.formatter().label("city.forecast.plan.", name.replace("+diversion", ""));
        Anchor link = CityViewModel.link(
                view.location().with(Param.PLAN, name),
                alternative.plan().diversions().isEmpty() ? timings : view.t("city.forecast.diverted", timings));
        link.getElement().setAttribute("aria-current", String.valueOf(alternative == chosen));
        Div entry = Widgets.box(
                "city-step", new Div(link), mark(alternative.percent(), percent(view, alternative.percent())));
        if (forecast.recommended().equals(Optional.of(alternative))) {
            entry.add(Widgets.span("tag", view.t("city.forecast.recommended")));
        }
        return entry;
    }

    private static Div roadEntry(CityViewModel view, RoadChange road) {
        Range seconds = road.seconds();
        return Widgets.box(
                "city-step",
                new Div(view.entityLink(roadId(road.edge()))),
                mark(seconds, view.t("city.forecast.seconds", seconds.mean(), seconds.best(), seconds.worst())));
    }

    private static String percent(CityViewModel view, Range change) {
        return view.t("city.forecast.percent", change.mean(), change.best(), change.worst());
    }

    /** Returns the text after the line with which the map draws such a change. */
    private static Span mark(Range change, String text) {
        return Widgets.span("city-trend city-trend-" + trend(change), text);
    }

    private static String trend(Range change) {
        return !change.isCertain() ? "unsure" : change.mean() < 0 ? "faster" : "slower";
    }

    private static Stream<RoadOverlay> toOverlay(CityViewModel view, String edge, String trend, String label) {
        return view.snapshot().feature(roadId(edge)).flatMap(MapFeature::place).stream()
                .map(line -> new RoadOverlay(line, trend, label));
    }

    private static String roadId(String edge) {
        return CityVocabulary.idFromKey(CityVocabulary.ROAD, edge);
    }
}
