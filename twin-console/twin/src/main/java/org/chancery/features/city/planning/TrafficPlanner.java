package org.chancery.features.city.planning;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.function.ToDoubleBiFunction;
import java.util.stream.Collectors;
import org.chancery.features.city.planning.DemandModel.PhaseId;
import org.chancery.features.city.planning.DemandModel.Run;
import org.chancery.features.city.planning.SignalProgram.Phase;
import org.chancery.features.city.planning.TrafficForecast.Alternative;
import org.springframework.util.FileSystemUtils;

/**
 * Fits a demand to the counts, and simulates each alternative beside things as they are. The same inputs give the same
 * forecast.
 */
record TrafficPlanner(SumoInstallation sumo, SignalNetwork network) implements TrafficForecaster {

    /** The share of the approaches that the model must reproduce. */
    private static final double MIN_FIT = 0.85;

    /** The model is gridlocked if a larger share of its trips is stuck. */
    private static final double MAX_STUCK_SHARE = 0.02;

    /** It is also gridlocked if trips take this many times as long with one seed as with another. */
    private static final double MAX_SLOWDOWN = 2;

    /** Counts show the traffic that got through, not what waited. Plans are therefore also tried with this much more. */
    private static final List<Double> EXTRA_TRAFFIC = List.of(0.2, 0.1, 0.0);

    /** A side road with a longer mean delay is overloaded: level of service F in the Highway Capacity Manual, chapter 20. */
    private static final double MAX_SIDE_ROAD_DELAY_SECONDS = 50;

    /** A side road with a smaller share of the trips hardly changes their mean time. */
    private static final double MIN_SIDE_ROAD_SHARE = 0.02;

    /** A plan whose first simulation takes trips this many times as long gets no other. */
    private static final double HOPELESS_SLOWDOWN = 1.25;

    /** How far actuated control may extend a green, in percent of its present duration. */
    private static final List<Integer> EXTENSIONS = List.of(100, 150, 200);

    /** Fixed greens, in percent of the mean under actuated control. The margin absorbs random arrivals. */
    private static final List<Integer> MARGINS = List.of(110, 120, 140);

    private static final Comparator<Alternative> BEST_FIRST =
            Comparator.comparingDouble(alternative -> alternative.percent().mean());

    /** A model that reproduces the counts, with its runs under the timings in use. */
    private record FittedModel(DemandModel model, double fit, List<Run> baseline) {}

    @Override
    public TrafficForecast forecastPlans(
            TurningCounts counts, Controllers controllers, List<Obstruction> obstructions, List<Diversion> diversions)
            throws IOException {
        return withModel(counts, fitted -> {
            DemandModel model = fitted.model;
            model.setObstructions(obstructions);
            List<Run> baseline = obstructions.isEmpty() ? fitted.baseline : model.simulate(network.currentPlan());
            double hopeless = HOPELESS_SLOWDOWN * baseline.getFirst().trips().seconds();
            List<Alternative> alternatives = new ArrayList<>();
            List<String> overloaded = findOverloadedSideRoads(fitted.baseline);
            TrafficPlanner bounded = new TrafficPlanner(sumo, network.freezeSignalsBehind(overloaded));
            for (TrafficPlan plan : bounded.generatePlans(model, controllers)) {
                alternatives.add(Alternative.of(plan, model.simulate(plan, hopeless), baseline));
            }
            if (!diversions.isEmpty()) {
                TrafficPlan best = Collections.min(alternatives, BEST_FIRST).plan();
                for (TrafficPlan timings : List.of(network.currentPlan(), best)) {
                    TrafficPlan plan = timings.withDiversions(diversions);
                    alternatives.add(Alternative.of(plan, model.simulate(plan, hopeless), baseline));
                }
            }
            alternatives.sort(BEST_FIRST);
            return new TrafficForecast(fitted.fit, Run.meanTrips(baseline), List.copyOf(alternatives), overloaded);
        });
    }

    @Override
    public TrafficForecast forecastObstruction(TurningCounts counts, Obstruction obstruction) throws IOException {
        if (counts.turns().stream()
                .noneMatch(turn -> List.of(turn.from(), turn.to()).contains(obstruction.edge()))) {
            throw new PlanningException("uncounted-road", obstruction.edge());
        }
        return withModel(counts, fitted -> {
            fitted.model.setObstructions(List.of(obstruction));
            TrafficPlan plan = network.currentPlan();
            return new TrafficForecast(
                    fitted.fit,
                    Run.meanTrips(fitted.baseline),
                    List.of(Alternative.of(plan, fitted.model.simulate(plan), fitted.baseline)),
                    List.of());
        });
    }

    private interface ModelTask {

        TrafficForecast run(FittedModel fitted) throws IOException;
    }

    private TrafficForecast withModel(TurningCounts counts, ModelTask task) throws IOException {
        Set<String> uncounted =
                network.turnsToCount().stream().map(Turn::from).collect(Collectors.toCollection(TreeSet::new));
        counts.turns().forEach(turn -> uncounted.remove(turn.from()));
        if (!uncounted.isEmpty()) {
            throw new PlanningException("uncounted", String.join(", ", uncounted));
        }
        Path directory = Files.createTempDirectory("chancery-forecast");
        try {
            DemandModel model = new DemandModel(sumo, network, counts, directory);
            double fit = model.measureFit();
            if (fit < MIN_FIT) {
                throw new PlanningException("unfit", (int) (100 * fit));
            }
            return task.run(new FittedModel(model, fit, simulateHeaviestFlowingTraffic(model)));
        } finally {
            FileSystemUtils.deleteRecursively(directory);
        }
    }

    /** Leaves the model at that level of traffic. */
    private List<Run> simulateHeaviestFlowingTraffic(DemandModel model) throws IOException {
        for (double extra : EXTRA_TRAFFIC) {
            model.setExtraTraffic(extra);
            List<Run> runs = model.simulate(network.currentPlan());
            double shortest = runs.stream()
                    .mapToDouble(run -> run.trips().seconds())
                    .min()
                    .orElseThrow();
            if (runs.stream()
                    .map(Run::trips)
                    .allMatch(run -> run.unfinished() + run.teleports() <= MAX_STUCK_SHARE * run.trips()
                            && run.seconds() <= MAX_SLOWDOWN * shortest)) {
                return runs;
            }
        }
        throw new PlanningException("gridlocked", "");
    }

    /**
     * The counts of such a road show its capacity, and not its queue. A plan that lowers this capacity a little would do
     * much more harm than the model shows.
     */
    private List<String> findOverloadedSideRoads(List<Run> runs) {
        return network.sideRoads().keySet().stream()
                .filter(edge -> network.roads().edges().containsKey(edge))
                .filter(edge -> runs.stream()
                        .allMatch(run -> run.load(edge).vehicles()
                                        >= MIN_SIDE_ROAD_SHARE * run.trips().trips()
                                && run.load(edge).seconds()
                                                - network.roads()
                                                        .edges()
                                                        .get(edge)
                                                        .freeFlowSeconds()
                                        > MAX_SIDE_ROAD_DELAY_SECONDS))
                .sorted()
                .toList();
    }

    private List<TrafficPlan> generatePlans(DemandModel model, Controllers controllers) throws IOException {
        List<TrafficPlan> actuated = EXTENSIONS.stream().map(this::actuated).toList();
        Map<PhaseId, Double> needed = model.measurePhases(actuated.getLast());
        List<TrafficPlan> plans = new ArrayList<>(controllers == Controllers.ACTUATED ? actuated : List.of());
        MARGINS.forEach(margin -> plans.add(fixed(needed, margin)));
        plans.forEach(new SignalPlanValidator(network)::requireSafe);
        Set<List<SignalProgram>> seen = new HashSet<>();
        return plans.stream().filter(plan -> seen.add(plan.programs())).toList(); // bounds can make two plans equal
    }

    private TrafficPlan actuated(int percent) {
        return createPlan(
                "actuated-" + percent,
                (_, phase) -> phase.duration() * percent / 100.0,
                (phase, max) -> new Phase(phase.state(), Math.min(phase.duration(), max), phase.min(), max));
    }

    private TrafficPlan fixed(Map<PhaseId, Double> needed, int percent) {
        return createPlan(
                "fixed-" + percent,
                (id, phase) -> needed.getOrDefault(id, (double) phase.duration()) * percent / 100,
                Phase::fixedAt);
    }

    /**
     * Gives each green the longest duration that is wanted, within its bounds. If the cycle would be too long, all
     * greens give up the same share of their time above the minimum.
     */
    private TrafficPlan createPlan(
            String name, ToDoubleBiFunction<PhaseId, Phase> wanted, BiFunction<Phase, Integer, Phase> withLongest) {
        return new TrafficPlan(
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
