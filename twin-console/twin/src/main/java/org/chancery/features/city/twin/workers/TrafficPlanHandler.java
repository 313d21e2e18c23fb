package org.chancery.features.city.twin.workers;

import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.StringJoiner;
import java.util.function.ToDoubleFunction;
import org.chancery.features.city.twin.CityVocabulary;
import org.chancery.features.city.twin.DeviceCommand;
import org.chancery.features.city.twin.KnowledgeGraph;
import org.chancery.features.city.twin.TrafficControl;
import org.chancery.features.city.twin.TrafficForecastService;
import org.chancery.features.city.twin.TrafficForecastService.Outcome;
import org.chancery.features.city.twin.TrafficForecastService.Plan;
import org.chancery.features.city.twin.workers.DeviceCommandIssuer.DesiredSetting;

/** Compares and applies traffic plans for a corridor. {@code NONE} is the normal state. */
record TrafficPlanHandler(KnowledgeGraph graph, TrafficForecastService forecasts, DeviceCommandIssuer commands) {

    /**
     * Forecasts each plan. Returns a display line per route ({@code tripsCross}) and, in per cent, the saving along
     * the corridor ({@code gainC}), the cost across it ({@code riseC}), the cost for all trips ({@code overallC})
     * and the advantage over each lesser plan ({@code leadCA}).
     * {@code effectWithout} is published next to the effect measured later.
     */
    Map<String, Object> compare(TwinJobContext context) {
        List<Outcome> outcomes = forecasts.compare(context.subject(), context.duration("horizon"));
        if (outcomes.size() != Plan.values().length || !outcomes.stream().allMatch(TrafficPlanHandler::isComparable)) {
            Map<String, Object> variables = new HashMap<>(Map.of("forecast", "none"));
            variables.put("effectWithout", null); // clear the stale value of an earlier comparison
            return variables;
        }
        Outcome baseline = outcomes.getFirst();
        Map<String, Object> variables =
                new HashMap<>(Map.of("forecast", "made", "effectWithout", TwinJobContext.round(baseline.corridor())));
        variables.put("tripsCorridor", formatTrips(outcomes, Outcome::corridor));
        variables.put("tripsCross", formatTrips(outcomes, Outcome::cross));
        variables.put("tripsOverall", formatTrips(outcomes, Outcome::overall));
        variables.put("tripsBus", formatTrips(outcomes, Outcome::bus));
        for (Outcome outcome : outcomes.subList(1, outcomes.size())) {
            double gain = percentSaved(baseline.corridor(), outcome.corridor(), baseline);
            double rise = TwinJobContext.round(100 * outcome.cross() / baseline.cross() - 100);
            variables.put("gain" + outcome.plan(), gain);
            variables.put("rise" + outcome.plan(), rise);
            // Rounded up, so that the smallest loss counts as one.
            variables.put(
                    "overall" + outcome.plan(),
                    Math.ceil(1000 * (outcome.overall() - baseline.overall()) / baseline.overall()) / 10 + 0.0);
            for (Outcome lesser : outcomes.subList(1, outcome.plan().ordinal())) {
                variables.put(
                        "lead" + outcome.plan() + lesser.plan(),
                        percentSaved(lesser.corridor(), outcome.corridor(), baseline));
            }
        }
        return variables;
    }

    /** Lists a route's travel time without measures, then under each plan. The text suits every language. */
    private static String formatTrips(List<Outcome> outcomes, ToDoubleFunction<Outcome> route) {
        double baseline = route.applyAsDouble(outcomes.getFirst());
        StringJoiner line = new StringJoiner(" · ", String.format(Locale.ROOT, "%.0f s → ", baseline), "");
        for (Outcome outcome : outcomes.subList(1, outcomes.size())) {
            double seconds = route.applyAsDouble(outcome);
            String change =
                    baseline > 0 ? String.format(Locale.ROOT, " (%+.1f%%)", 100 * seconds / baseline - 100) : "";
            line.add(String.format(Locale.ROOT, "%s: %.0f s%s", outcome.plan(), seconds, change));
        }
        return line.toString();
    }

    private static double percentSaved(double from, double to, Outcome baseline) {
        return TwinJobContext.round(100 * (from - to) / baseline.corridor());
    }

    private static boolean isComparable(Outcome outcome) {
        return outcome.corridor() > 0 && outcome.cross() > 0;
    }

    Map<String, Object> apply(TwinJobContext context) {
        List<DeviceCommand> issued = switchTo(context, Plan.valueOf(context.requireText("plan")));
        Map<String, Object> variables = commands.recordResults(context, issued, false);
        variables.put(
                "signalsFailed",
                issued.stream()
                        .filter(command -> DeviceCommandIssuer.hasFailed(command)
                                && command.attribute().equals(CityVocabulary.PROGRAMME))
                        .count());
        return variables;
    }

    Map<String, Object> revert(TwinJobContext context) {
        return commands.recordResults(context, switchTo(context, Plan.NONE), true);
    }

    /** Returns whether any device on the corridor may be out of its normal state, due to any case. */
    boolean hasActiveMeasures(TwinJobContext context) {
        return !requiredSettings(context, graph.findAffected(context.subject()), Plan.NONE)
                .isEmpty();
    }

    private List<DeviceCommand> switchTo(TwinJobContext context, Plan plan) {
        Map<String, List<String>> affected = graph.findAffected(context.subject());
        if (affected.getOrDefault(CityVocabulary.SIGNAL, List.of()).isEmpty()) {
            throw new IllegalStateException("the twin knows no signal on this corridor");
        }
        return commands.issue(context, requiredSettings(context, affected, plan));
    }

    private List<DesiredSetting> requiredSettings(
            TwinJobContext context, Map<String, List<String>> affected, Plan plan) {
        return TrafficControl.ALL.stream()
                .flatMap(control -> affected.getOrDefault(control.type(), List.of()).stream()
                        .map(device -> new DesiredSetting(
                                device,
                                control.attribute(),
                                control.valueFor(plan),
                                control.valueFor(plan).equals(control.defaultValue()))))
                .filter(setting -> commands.isNeeded(context, setting))
                .toList();
    }
}
