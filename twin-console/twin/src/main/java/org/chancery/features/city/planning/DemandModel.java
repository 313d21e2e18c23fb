package org.chancery.features.city.planning;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Traffic that reproduces turning counts, and its simulation under any plan. Counts allow many sets of routes, so each
 * seed draws its own. Not thread-safe.
 */
final class DemandModel {

    static final int SEEDS = 3;

    /** The routes to draw from, for each counted turn. */
    private static final int ROUTES_PER_TURN = 100;

    private static final double MIN_DRIVABLE_SHARE = 0.95;

    /** How long a simulation goes on after the last departure. */
    private static final int DRAIN_SECONDS = 1_800;

    /** A phase of a signal, by its index. */
    record PhaseId(String signal, int index) {}

    private final SumoInstallation sumo;
    private final SignalNetwork network;
    private final TurningCounts counts;
    private final Path directory;
    private double extraTraffic;

    /** Draws the routes. The caller deletes the directory's files afterwards. */
    DemandModel(SumoInstallation sumo, SignalNetwork network, TurningCounts counted, Path directory)
            throws IOException {
        this.sumo = sumo;
        this.network = network;
        this.directory = directory;
        Files.copy(network.file(), directory.resolve("net.xml"));
        sumo.runTool(
                "randomTrips.py",
                directory,
                "-n net.xml -o random.xml --seed 1 --fringe-factor 100 -e "
                        + ROUTES_PER_TURN * counted.turns().size());
        sumo.run(
                "duarouter",
                directory,
                "-n net.xml -r random.xml -o pool.xml --remove-loops --ignore-errors --no-step-log");
        this.counts = withoutUndrivableTurns(counted);
        Files.writeString(directory.resolve("counts.xml"), counts.toXml());
        for (int seed = 1; seed <= SEEDS; seed++) {
            // Few long routes are preferred, because many short ones enter mid-block and gridlock the model.
            sumo.runTool(
                    "routeSampler.py",
                    directory,
                    "-r pool.xml -t counts.xml -o demand-" + seed + ".xml --seed " + seed
                            + " --optimize full --minimize-vehicles 0.5 --attributes departLane=\"best\"\tdepartSpeed=\"max\"");
        }
    }

    /** The model has only cars. It leaves out the turns that no car can make, as on a bus lane, if they carry little. */
    private TurningCounts withoutUndrivableTurns(TurningCounts counted) throws IOException {
        Set<Turn> drivable = new HashSet<>();
        SumoXml.read(directory.resolve("pool.xml"), (name, route) -> {
            String[] edges = name.equals("route") ? SumoXml.text(route, "edges").split(" ") : new String[0];
            for (int i = 1; i < edges.length; i++) {
                drivable.add(new Turn(edges[i - 1], edges[i]));
            }
        });
        TurningCounts rest = new TurningCounts(counted.counts().stream()
                .filter(count -> drivable.contains(count.turn()))
                .toList());
        return rest.total() >= MIN_DRIVABLE_SHARE * counted.total() ? rest : counted;
    }

    /** Adds this share to the counted traffic in the last seed, nothing in the first, and a part in between. */
    void setExtraTraffic(double share) {
        extraTraffic = share;
    }

    /** Returns one result for each seed. */
    List<TripStatistics> simulate(SignalPlan plan) throws IOException {
        List<TripStatistics> runs = new ArrayList<>();
        for (int seed = 1; seed <= SEEDS; seed++) {
            run(plan, seed, "");
            runs.add(TripStatistics.read(directory));
        }
        return runs;
    }

    /** See {@link TurningCounts#agreementWith}. */
    double measureFit() throws IOException {
        run(network.currentPlan(), 1, " --vehroute-output routes.xml --vehroute-output.exit-times");
        return counts.agreementWith(
                TurningCounts.ofRoutes(directory.resolve("routes.xml"), counts.turns(), counts.start(), counts.end()));
    }

    /** Returns how many seconds each phase lasts on average under a plan, while the counts last. */
    Map<PhaseId, Double> measurePhases(SignalPlan plan) throws IOException {
        Files.writeString(
                directory.resolve("log.xml"),
                plan.programs().stream()
                        .map(program -> "<timedEvent type=\"SaveTLSSwitchStates\" source=\"%s\" dest=\"phases.xml\"/>"
                                .formatted(SumoXml.escape(program.signal())))
                        .collect(Collectors.joining("\n", "<additional>\n", "\n</additional>\n")));
        run(plan, SEEDS, ",log.xml");
        Map<String, Map.Entry<PhaseId, Double>> running = new HashMap<>();
        List<Map.Entry<PhaseId, Double>> durations = new ArrayList<>();
        SumoXml.read(directory.resolve("phases.xml"), (name, state) -> {
            if (name.equals("tlsState") && SumoXml.number(state, "time") <= counts.end()) {
                double time = SumoXml.number(state, "time");
                PhaseId phase = new PhaseId(SumoXml.text(state, "id"), (int) SumoXml.number(state, "phase"));
                Map.Entry<PhaseId, Double> before = running.put(phase.signal(), Map.entry(phase, time));
                if (before != null) {
                    durations.add(Map.entry(before.getKey(), time - before.getValue()));
                }
            }
        });
        return durations.stream()
                .collect(Collectors.groupingBy(Map.Entry::getKey, Collectors.averagingDouble(Map.Entry::getValue)));
    }

    /** @param more follows the list of additional files */
    private void run(SignalPlan plan, int seed, String more) throws IOException {
        Files.writeString(directory.resolve("plan.xml"), plan.toXml());
        sumo.run(
                "sumo",
                directory,
                String.format(
                        Locale.ROOT,
                        "-n net.xml -r demand-%d.xml --seed %<d --scale %.2f -b %d -e %d %s -a plan.xml%s",
                        seed,
                        1 + extraTraffic * (seed - 1) / (SEEDS - 1),
                        counts.start(),
                        counts.end() + DRAIN_SECONDS,
                        TripStatistics.OPTIONS,
                        more));
    }
}
