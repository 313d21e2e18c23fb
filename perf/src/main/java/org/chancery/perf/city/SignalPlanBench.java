package org.chancery.perf.city;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.chancery.features.city.planning.SignalNetwork;
import org.chancery.features.city.planning.SignalPlan;
import org.chancery.features.city.planning.SignalPlanner;
import org.chancery.features.city.planning.SignalPlanner.Forecast;
import org.chancery.features.city.planning.SumoInstallation;
import org.chancery.features.city.planning.TripStatistics;
import org.chancery.features.city.planning.TurningCounts;
import org.chancery.ledger.raft.storage.DataFiles;

/**
 * {@code bench plans}: compares the planner's forecasts with someone else's SUMO scenario. The planner gets the network,
 * its timings and the turning counts that it asks for, from a seed of their own. It never sees the routes. Each plan is
 * loaded into the scenario as a file, without an approval or a command.
 */
public final class SignalPlanBench {

    private static final Pattern DEPARTURE = Pattern.compile("\\bdepart=\"([\\d.]+)\"");
    private static final int DRAIN_SECONDS = 3_600;

    private final SumoInstallation sumo = SumoInstallation.find().orElseThrow();
    private final List<Path> files;
    private final Path directory;
    private final int seeds;
    private final int start;
    private final int end;

    private SignalPlanBench(int seeds, List<Path> files, Path directory) throws IOException {
        this.seeds = seeds;
        this.files = files;
        this.directory = directory;
        for (Path file : files) {
            Files.copy(file, directory.resolve(file.getFileName()));
        }
        DoubleSummaryStatistics departures = DEPARTURE
                .matcher(Files.readString(files.getLast()))
                .results()
                .mapToDouble(match -> Double.parseDouble(match.group(1)))
                .summaryStatistics();
        int interval = TurningCounts.INTERVAL_SECONDS;
        start = interval * (int) (departures.getMin() / interval);
        end = interval * (int) Math.round(departures.getMax() / interval);
    }

    /**
     * @param files the network, any additional files, and the routes
     * @return the missed targets
     */
    public static List<String> run(int seeds, List<Path> files) throws IOException {
        Path directory = Files.createTempDirectory("chancery-bench-plans");
        try {
            return new SignalPlanBench(seeds, files, directory).compare();
        } finally {
            DataFiles.deleteRecursively(directory);
        }
    }

    private List<String> compare() throws IOException {
        SignalNetwork network = SignalNetwork.read(files.subList(0, files.size() - 1));
        simulate(Optional.empty(), 0, " --vehroute-output routes.xml --vehroute-output.exit-times");
        TurningCounts counts =
                TurningCounts.ofRoutes(directory.resolve("routes.xml"), network.turnsToCount(), start, end);
        SignalPlanner.Advice advice = new SignalPlanner(sumo, network)
                .advise(counts, SignalPlanner.Controllers.ACTUATED, directory.resolve("planner"));
        System.out.printf("The model fits %.0f %% of the approaches%n", 100 * advice.fit());
        if (!(advice instanceof SignalPlanner.Forecasts all)) {
            return List.of("no forecast: " + advice);
        }
        TripStatistics baseline = measure(Optional.empty());
        System.out.printf(
                "current       forecast %4.0f s, real %4.0f s; %.1f of %.0f trips unfinished%n",
                all.current().seconds(), baseline.seconds(), baseline.unfinished(), baseline.trips());
        List<Forecast> fixedTime = all.forecasts().stream()
                .filter(forecast -> !forecast.plan().isActuated())
                .toList();
        Optional<Forecast> bestFixed = new SignalPlanner.Forecasts(all.fit(), all.current(), fixedTime).recommended();
        List<String> missed = new ArrayList<>();
        int rightSigns = 0;
        for (Forecast forecast : all.forecasts()) {
            TripStatistics real = measure(Optional.of(forecast.plan()));
            double change = real.changeFrom(baseline);
            String use = (all.recommended().equals(Optional.of(forecast)) ? "; recommended" : "")
                    + (bestFixed.equals(Optional.of(forecast)) ? "; recommended for fixed-time controllers" : "");
            System.out.printf(
                    "%-13s forecast %+5.1f %% (%+.0f to %+.0f), real %+5.1f %%; %.1f unfinished%s%n",
                    forecast.plan().name(),
                    forecast.change(),
                    forecast.bestChange(),
                    forecast.worstChange(),
                    change,
                    real.unfinished(),
                    use);
            rightSigns += change < 0 == forecast.change() < 0 ? 1 : 0;
            if (!use.isEmpty() && (change > 0 || real.unfinished() > baseline.unfinished())) {
                missed.add(forecast.plan().name() + " was recommended, but does harm");
            }
        }
        System.out.printf(
                "The sign is right for %d of %d plans%n",
                rightSigns, all.forecasts().size());
        return missed;
    }

    private TripStatistics measure(Optional<SignalPlan> plan) throws IOException {
        List<TripStatistics> runs = new ArrayList<>();
        for (int seed = 1; seed <= seeds; seed++) {
            simulate(plan, seed, "");
            runs.add(TripStatistics.read(directory));
        }
        return TripStatistics.mean(runs);
    }

    private void simulate(Optional<SignalPlan> plan, int seed, String more) throws IOException {
        Files.writeString(
                directory.resolve("plan.xml"), plan.map(SignalPlan::toXml).orElse("<additional/>"));
        List<String> names =
                files.stream().map(file -> file.getFileName().toString()).toList();
        List<String> additional = Stream.concat(names.subList(1, names.size() - 1).stream(), Stream.of("plan.xml"))
                .toList();
        sumo.run(
                "sumo",
                directory,
                "-n " + names.getFirst() + " -r " + names.getLast() + " -a " + String.join(",", additional) + " --seed "
                        + seed + " -b " + start + " -e " + (end + DRAIN_SECONDS) + " " + TripStatistics.OPTIONS + more);
    }
}
