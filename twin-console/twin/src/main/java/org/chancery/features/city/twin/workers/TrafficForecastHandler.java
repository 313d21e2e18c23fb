package org.chancery.features.city.twin.workers;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import org.chancery.engine.api.Actor;
import org.chancery.features.city.planning.PlanningException;
import org.chancery.features.city.planning.TrafficForecast.Alternative;
import org.chancery.features.city.traffic.ForecastDocument;
import org.chancery.features.city.traffic.TrafficForecastService;
import org.chancery.features.city.twin.CityVocabulary;
import org.chancery.features.city.twin.TwinReadModel;

/** Forecasts traffic plans for a case, and proposes the one that is worth trying. */
record TrafficForecastHandler(TrafficForecastService forecasts, TwinReadModel readModel) {

    private static final List<String> RESULTS = List.of(
            "forecastDetail", "forecastHash", "planHash", "plan", "change", "bestChange", "worstChange", "slowerRoads");

    private static final int MAX_DETAIL_LENGTH = 1_000;
    private static final int MAX_SLOWER_ROADS = 5;

    /**
     * Returns {@code forecast}, which is {@code plan}, {@code no-gain}, or the reason why there is no forecast. Changes
     * are in percent of the time of all trips.
     */
    Map<String, Object> forecast(TwinJobContext context) {
        Map<String, Object> variables = new HashMap<>();
        RESULTS.forEach(name -> variables.put(name, null)); // those of an earlier forecast are stale
        try {
            String hash = forecasts.forecastPlans(context.subject(), context.dailyPeriod());
            ForecastDocument document =
                    forecasts.find(Actor.TWIN, hash).orElseThrow().resultNow();
            variables.put("forecastHash", hash);
            variables.put("forecast", "no-gain");
            document.forecast().recommended().ifPresent(best -> variables.putAll(describe(best)));
        } catch (PlanningException e) {
            variables.put("forecast", e.code());
            variables.put(
                    "forecastDetail",
                    e.detail().substring(0, Math.min(e.detail().length(), MAX_DETAIL_LENGTH)));
        } catch (IOException e) {
            throw new UncheckedIOException(e.getMessage(), e);
        }
        return variables;
    }

    private Map<String, Object> describe(Alternative best) {
        return Map.of(
                "forecast", "plan",
                "plan", best.plan().name(),
                "planHash", best.plan().hash(),
                "change", TwinJobContext.round(best.percent().mean()),
                "bestChange", TwinJobContext.round(best.percent().best()),
                "worstChange", TwinJobContext.round(best.percent().worst()),
                "slowerRoads",
                        best.roads().stream()
                                .filter(road -> road.seconds().mean() > 0)
                                .limit(MAX_SLOWER_ROADS)
                                .map(road -> String.format(
                                        Locale.ROOT,
                                        "%s: +%.0f s",
                                        roadName(road.edge()),
                                        road.seconds().mean()))
                                .collect(Collectors.joining("; ")));
    }

    private String roadName(String edge) {
        return readModel
                .now()
                .entity(CityVocabulary.idFromKey(CityVocabulary.ROAD, edge))
                .map(TwinJobContext::nameOf)
                .orElse(edge);
    }
}
