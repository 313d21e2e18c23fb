package org.chancery.perf.city;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.chancery.demo.town.ScenarioPeriod;
import org.chancery.demo.town.SimulationSetup;
import org.chancery.engine.api.Actor;
import org.chancery.features.city.api.CityCaseService;
import org.chancery.features.city.importer.CityFile;
import org.chancery.features.city.importer.CityImporter;
import org.chancery.features.city.planning.SignalNetwork;
import org.chancery.features.city.planning.TrafficForecast;
import org.chancery.features.city.planning.TrafficForecast.Alternative;
import org.chancery.features.city.planning.TripStatistics;
import org.chancery.features.city.planning.Turn;
import org.chancery.features.city.traffic.TrafficModel;
import org.chancery.features.city.twin.CityVocabulary;
import org.chancery.features.city.twin.DeviceCommand;
import org.chancery.features.city.twin.TrafficModelFiles;
import org.chancery.ledger.raft.storage.DataFiles;
import org.locationtech.jts.geom.Coordinate;

/**
 * {@code bench network}: runs traffic relief on someone else's SUMO scenario. The scenario runs in a SUMO process of its
 * own, whose devices speak the device protocol. The twin gets the network, its timings and turning counts, but no routes.
 *
 * <p>The scenario runs once with seed 0, to be counted. An operator then asks for a daily plan, and approves what is
 * proposed. Each day on which the case commands the signals has another seed, and is compared with the same seed alone.
 */
public final class NetworkBench {

    /**
     * @param files the network, any additional files, and the routes
     * @param blockedLane whether to add days on which a lane is blocked, of which the twin is not told
     * @param allPlans whether to compare every plan's forecast with its effect, by loading it into the scenario as a file
     */
    public record Options(int seeds, List<Path> files, boolean fixedTime, boolean blockedLane, boolean allPlans) {}

    private static final Actor ADMIN = new Actor("p-admin", "it", Set.of(Actor.Role.ADMINISTRATOR), Set.of());

    /** Where the network is placed does not affect its traffic. */
    private static final String ANY_PROJECTION = "+proj=merc +datum=WGS84";

    private final Options options;
    private final Path directory;
    private final List<Path> modelFiles;
    private final SignalNetwork network;
    private final ScenarioBaseline scenario;
    private final Duration length;
    private final List<String> missedTargets = new ArrayList<>();

    private NetworkBench(Options options, Path directory) throws IOException {
        this.options = options;
        this.directory = directory;
        modelFiles = options.files.stream()
                .filter(file -> !file.toString().endsWith(".rou.xml"))
                .toList();
        network = SignalNetwork.read(modelFiles);
        ScenarioPeriod period = ScenarioPeriod.of(options.files);
        length = Duration.ofSeconds(period.end() - period.start());
        scenario = new ScenarioBaseline(Files.createDirectory(directory.resolve("alone")), period, options.seeds);
    }

    /** @return the missed targets */
    public static List<String> run(Options options) throws Exception {
        Path directory = Files.createTempDirectory("chancery-bench-network");
        try {
            NetworkBench bench = new NetworkBench(options, directory);
            bench.run();
            return bench.missedTargets;
        } finally {
            DataFiles.deleteRecursively(directory);
        }
    }

    private void run() throws Exception {
        TrafficModelFiles model = new TrafficModelFiles(modelFiles, !options.fixedTime);
        try (ClosedLoopRun node = new ClosedLoopRun(setup(0, options.files), Optional.of(model), directory)) {
            importCity(node);
            Instant morning = node.now();
            node.fastForward(length.plusMinutes(1));
            String number = node.openCase(Map.of(
                    CityCaseService.SUBJECT,
                    TrafficModel.signalId(network.programs().getFirst()),
                    "rule",
                    "manual",
                    "days",
                    "weekdays",
                    "from",
                    node.timeOfDay(morning),
                    "hours",
                    String.valueOf(length.toMinutes() / 60.0)));
            node.awaitIdle();
            Optional<TrafficForecast> forecast = node.findForecast(number);
            if (forecast.isEmpty()) {
                missedTargets.add("no forecast: " + node.readTask(number).get("forecast"));
                return;
            }
            System.out.printf(
                    "The model fits %.0f %% of %d counted approaches%n",
                    100 * forecast.get().fit(), countedEdges().size());
            forecast.get().overloadedRoads().forEach(edge -> System.out.println("Overloaded: " + edge));
            List<TripStatistics> baseline = scenario.simulate(options.files, Optional.empty());
            if (forecast.get().recommended().isEmpty()) {
                System.out.println("No plan is proposed, so nothing changes");
            } else {
                Alternative proposed = forecast.get().recommended().orElseThrow();
                System.out.printf(
                        "Proposed: %s, forecast %+.1f %%%n",
                        proposed.plan().name(), proposed.percent().mean());
                report("as commanded", baseline, runDays(node, morning, options.files));
                if (options.blockedLane) {
                    List<Path> blocked = Stream.concat(
                                    options.files.stream(), Stream.of(scenario.blockBusiestLane(network)))
                            .toList();
                    report(
                            "blocked lane",
                            scenario.simulate(blocked, Optional.empty()),
                            runDays(node, morning, blocked));
                }
            }
            checkLedger(node, number);
            if (options.allPlans) {
                compareAllPlans(forecast.get(), baseline);
            }
        }
    }

    /** Runs the scenario on each day on which the case applies its plan, until all seeds are used. */
    private List<TripStatistics> runDays(ClosedLoopRun node, Instant morning, List<Path> files) throws Exception {
        List<TripStatistics> days = new ArrayList<>();
        for (int skipped = 0; days.size() < options.seeds; skipped++) {
            if (skipped > 7) {
                throw new IllegalStateException("The plan was not applied for a week");
            }
            node.answerTasks();
            Instant start = morning.plus(
                    Duration.ofDays(Duration.between(morning, node.now()).toDays() + 1));
            node.city().restart(setup(days.size() + 1, files));
            node.jumpTo(start);
            node.fastForward(Duration.ofSeconds(1));
            if (node.isAt("inForce")) {
                node.fastForward(Duration.between(node.now(), start.plus(length).plus(ScenarioBaseline.DRAIN)));
                days.add(node.city().finish());
                skipped = 0;
            }
        }
        return days;
    }

    private void report(String name, List<TripStatistics> baseline, List<TripStatistics> planned) {
        TripStatistics without = TripStatistics.mean(baseline);
        TripStatistics with = TripStatistics.mean(planned);
        DoubleSummaryStatistics seeds =
                baseline.stream().mapToDouble(TripStatistics::seconds).summaryStatistics();
        double noise = 100 * (seeds.getMax() - seeds.getMin()) / 2 / seeds.getAverage();
        System.out.printf(
                "%s: %.0f s without, %.0f s with: %+.1f %% (seeds differ by %.1f %%); unfinished %.1f and %.1f of %.0f trips%n",
                name,
                without.seconds(),
                with.seconds(),
                with.changeFrom(without),
                noise,
                without.unfinished(),
                with.unfinished(),
                with.trips());
        if (with.changeFrom(without) > noise || with.unfinished() > without.unfinished()) {
            missedTargets.add(name + ": the plan does harm");
        }
    }

    private void checkLedger(ClosedLoopRun node, String number) {
        List<DeviceCommand> commands = node.readModel().commands(number).stream()
                .filter(command -> command.stage().isFinal())
                .toList();
        long confirmed = commands.stream()
                .filter(it -> it.stage() == DeviceCommand.Stage.CONFIRMED)
                .count();
        System.out.printf("%s: %d of %d commands confirmed%n", number, confirmed, commands.size());
        if (confirmed < commands.size() || !node.conformanceFindings().isEmpty()) {
            missedTargets.add("a failed command, or a finding");
        }
    }

    private void compareAllPlans(TrafficForecast forecast, List<TripStatistics> baseline) throws IOException {
        int rightSigns = 0;
        for (Alternative alternative : forecast.alternatives()) {
            TrafficForecast.Range expected = alternative.percent();
            double real = TripStatistics.mean(scenario.simulate(options.files, Optional.of(alternative.plan())))
                    .changeFrom(TripStatistics.mean(baseline));
            System.out.printf(
                    "  %-13s forecast %+5.1f %% (%+.0f to %+.0f), real %+5.1f %%%n",
                    alternative.plan().name(), expected.mean(), expected.best(), expected.worst(), real);
            rightSigns += real < 0 == expected.mean() < 0 ? 1 : 0;
        }
        System.out.printf(
                "The sign is right for %d of %d plans%n",
                rightSigns, forecast.alternatives().size());
    }

    private List<String> countedEdges() {
        return network.turnsToCount().stream()
                .map(Turn::from)
                .distinct()
                .sorted()
                .toList();
    }

    /** Imports the network, and a detector for each road whose counts the planner asks for. */
    private void importCity(ClosedLoopRun node) throws IOException {
        importFile(node, options.files.getFirst(), ANY_PROJECTION);
        List<String> rows = new ArrayList<>(List.of("type,id,observes,longitude,latitude,period"));
        for (String edge : countedEdges()) {
            String road = CityVocabulary.idFromKey(CityVocabulary.ROAD, edge);
            Coordinate at = node.readModel()
                    .now()
                    .entity(road)
                    .orElseThrow()
                    .location()
                    .orElseThrow()
                    .getCoordinate();
            rows.add("Detector,%s,%s,%s,%s,30".formatted(rows.size(), road, at.x, at.y));
        }
        importFile(node, Files.write(directory.resolve("detectors.csv"), rows), "");
    }

    private static void importFile(ClosedLoopRun node, Path file, String crs) {
        CityImporter.preview(CityFile.of(file, crs, ""), CityImporter.Endpoint.of(node.ngsi(), ADMIN), (_, _) -> {})
                .apply((_, _) -> {})
                .problems()
                .forEach(problem -> System.out.println("Skipped " + problem));
    }

    private static SimulationSetup setup(int seed, List<Path> files) {
        return new SimulationSetup(seed, 0, false, false, files, true);
    }
}
