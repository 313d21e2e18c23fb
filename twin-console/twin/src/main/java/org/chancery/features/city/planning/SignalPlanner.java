package org.chancery.features.city.planning;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.function.ToDoubleBiFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.chancery.features.city.planning.DemandModel.PhaseId;
import org.chancery.features.city.planning.SignalProgram.Phase;

/**
 * Proposes signal timings for the period of some turning counts. It fits a demand to the counts, generates safe plans,
 * and simulates each beside the timings in use. It changes no signal. The same inputs give the same advice.
 */
public record SignalPlanner(SumoInstallation sumo, SignalNetwork network) {

    /** The share of the approaches that the model must reproduce. */
    public static final double MIN_FIT = 0.85;

    /** A smaller gain is within the error of a forecast from counts. */
    public static final double MIN_GAIN_PERCENT = 5;

    /** The model is gridlocked if a larger share of its trips is stuck. */
    private static final double MAX_STUCK_SHARE = 0.02;

    /** It is also gridlocked if trips take this many times as long with one seed as with another. */
    private static final double MAX_SLOWDOWN = 2;

    /** Counts show the traffic that got through, not what waited. Plans are therefore also tried with this much more. */
    private static final List<Double> EXTRA_TRAFFIC = List.of(0.2, 0.1, 0.0);

    /** How far actuated control may extend a green, in percent of its present duration. */
    private static final List<Integer> EXTENSIONS = List.of(100, 150, 200);

    /** Fixed greens, in percent of the mean under actuated control. The margin absorbs random arrivals. */
    private static final List<Integer> MARGINS = List.of(110, 120, 140);

    /** What the signal controllers can do. */
    public enum Controllers {
        FIXED_TIME,
        ACTUATED
    }

    public sealed interface Advice {

        /** Returns the share of the approaches at which the model reproduces the counts, from 0 to 1. */
        double fit();
    }

    /** @param gridlocked whether traffic in the model comes to a standstill, which the counted traffic did not */
    public record NoForecast(double fit, boolean gridlocked) implements Advice {}

    /** @param forecasts the best first */
    public record Forecasts(double fit, TripStatistics current, List<Forecast> forecasts) implements Advice {

        /** Returns the best plan that is worth trying; empty if the timings in use should stay. */
        public Optional<Forecast> recommended() {
            return forecasts.stream()
                    .filter(forecast -> forecast.change() <= -MIN_GAIN_PERCENT
                            && forecast.worstChange() < 0
                            && forecast.trips().unfinished() <= current.unfinished())
                    .findFirst();
        }
    }

    /**
     * Changes of the mean trip time are in percent, and a gain is negative.
     *
     * @param bestChange that of the most favourable seed
     */
    public record Forecast(
            SignalPlan plan, TripStatistics trips, double change, double bestChange, double worstChange) {}

    /**
     * @param directory an empty one for SUMO's files, which the caller deletes
     * @throws PlanningException if an approach with one of the {@link SignalNetwork#turnsToCount} has no count
     */
    public Advice advise(TurningCounts counts, Controllers controllers, Path directory) throws IOException {
        Set<String> uncounted =
                network.turnsToCount().stream().map(Turn::from).collect(Collectors.toCollection(TreeSet::new));
        counts.turns().forEach(turn -> uncounted.remove(turn.from()));
        if (!uncounted.isEmpty()) {
            throw new PlanningException("uncounted", String.join(", ", uncounted));
        }
        DemandModel model = new DemandModel(sumo, network, counts, Files.createDirectories(directory));
        double fit = model.measureFit();
        if (fit < MIN_FIT) {
            return new NoForecast(fit, false);
        }
        List<TripStatistics> baseline = simulateHeaviestFlowingTraffic(model);
        if (baseline.isEmpty()) {
            return new NoForecast(fit, true);
        }
        TripStatistics current = TripStatistics.mean(baseline);
        List<Forecast> forecasts = new ArrayList<>();
        for (SignalPlan plan : generatePlans(model, controllers)) {
            List<String> unsafe = new SignalPlanValidator(network).findUnsafeSignals(plan);
            if (!unsafe.isEmpty()) {
                throw new IllegalStateException("The generated plan " + plan.name() + " is unsafe at " + unsafe);
            }
            List<TripStatistics> runs = model.simulate(plan);
            DoubleSummaryStatistics changes = IntStream.range(0, runs.size())
                    .mapToDouble(seed -> runs.get(seed).changeFrom(baseline.get(seed)))
                    .summaryStatistics();
            TripStatistics mean = TripStatistics.mean(runs);
            forecasts.add(new Forecast(plan, mean, mean.changeFrom(current), changes.getMin(), changes.getMax()));
        }
        forecasts.sort(Comparator.comparingDouble(Forecast::change));
        return new Forecasts(fit, current, List.copyOf(forecasts));
    }

    /** Leaves the model at that level of traffic. Returns an empty list if it is gridlocked at every level. */
    private List<TripStatistics> simulateHeaviestFlowingTraffic(DemandModel model) throws IOException {
        for (double extra : EXTRA_TRAFFIC) {
            model.setExtraTraffic(extra);
            List<TripStatistics> runs = model.simulate(network.currentPlan());
            double shortest =
                    runs.stream().mapToDouble(TripStatistics::seconds).min().orElseThrow();
            if (runs.stream()
                    .allMatch(run -> run.unfinished() + run.teleports() <= MAX_STUCK_SHARE * run.trips()
                            && run.seconds() <= MAX_SLOWDOWN * shortest)) {
                return runs;
            }
        }
        return List.of();
    }

    private List<SignalPlan> generatePlans(DemandModel model, Controllers controllers) throws IOException {
        List<SignalPlan> actuated = EXTENSIONS.stream().map(this::actuated).toList();
        Map<PhaseId, Double> needed = model.measurePhases(actuated.getLast());
        List<SignalPlan> plans = new ArrayList<>(controllers == Controllers.ACTUATED ? actuated : List.of());
        MARGINS.forEach(margin -> plans.add(fixed(needed, margin)));
        return plans;
    }

    private SignalPlan actuated(int percent) {
        return createPlan(
                "actuated-" + percent,
                (_, phase) -> phase.duration() * percent / 100.0,
                (phase, max) -> new Phase(phase.state(), Math.min(phase.duration(), max), phase.min(), max));
    }

    private SignalPlan fixed(Map<PhaseId, Double> needed, int percent) {
        return createPlan(
                "fixed-" + percent,
                (id, phase) -> needed.getOrDefault(id, (double) phase.duration()) * percent / 100,
                Phase::fixedAt);
    }

    /**
     * Gives each green the longest duration that is wanted, within its bounds. If the cycle would be too long, all
     * greens give up the same share of their time above the minimum.
     */
    private SignalPlan createPlan(
            String name, ToDoubleBiFunction<PhaseId, Phase> wanted, BiFunction<Phase, Integer, Phase> withLongest) {
        return new SignalPlan(
                name,
                network.programs().stream()
                        .map(current -> {
                            SignalProgram longest = current.adjust((index, phase) -> phase.fixedAt(Math.clamp(
                                    Math.round(wanted.applyAsDouble(new PhaseId(current.signal(), index), phase)),
                                    phase.min(),
                                    phase.max())));
                            int shortest = current.phases().stream()
                                    .mapToInt(Phase::min)
                                    .sum();
                            int excess = longest.longestCycle() - SignalPlanValidator.maxCycle(current);
                            double share = excess <= 0 ? 1 : 1 - (double) excess / (longest.longestCycle() - shortest);
                            return current.adjust((index, phase) -> withLongest.apply(
                                    phase,
                                    phase.min()
                                            + (int) (share
                                                    * (longest.phases()
                                                                    .get(index)
                                                                    .max()
                                                            - phase.min()))));
                        })
                        .toList());
    }
}
