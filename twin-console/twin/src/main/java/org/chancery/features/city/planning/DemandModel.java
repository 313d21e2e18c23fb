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
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.chancery.features.city.importer.RoadNetwork;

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

    /** Counting begins on roads that are already busy, so the simulation begins this much earlier. */
    private static final int LEAD_IN_SECONDS = 300;

    private static final Pattern ROUTE_EDGES = Pattern.compile("(?<=<route edges=\")[^\"]*");

    /** @param seconds the mean time that a vehicle spends on the edge */
    record RoadLoad(double vehicles, double seconds) {}

    /**
     * The result of one simulation.
     *
     * @param roads by edge
     * @param stranded the trips on closed edges
     */
    record Run(TripStatistics trips, SortedMap<String, RoadLoad> roads, long stranded) {

        RoadLoad load(String edge) {
            return roads.getOrDefault(edge, new RoadLoad(0, 0));
        }

        static TripStatistics meanTrips(List<Run> runs) {
            return TripStatistics.mean(runs.stream().map(Run::trips).toList());
        }
    }

    /** A phase of a signal, by its index. */
    record PhaseId(String signal, int index) {}

    private final SumoInstallation sumo;
    private final SignalNetwork network;
    private final TurningCounts counts;
    private final Path directory;
    private double extraTraffic;
    private List<Obstruction> obstructions = List.of();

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
        this.counts = withoutUndrivableTurns(counted.startingAt(TurningCounts.LONG_INTERVAL));
        Files.writeString(directory.resolve("counts.xml"), counts.toXml(LEAD_IN_SECONDS));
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
        TurningCounts rest = new TurningCounts(
                counted.interval(),
                counted.counts().stream()
                        .filter(count -> drivable.contains(count.turn()))
                        .toList());
        return rest.total() >= MIN_DRIVABLE_SHARE * counted.total() ? rest : counted;
    }

    /** Adds this share to the counted traffic in the last seed, nothing in the first, and a part in between. */
    void setExtraTraffic(double share) {
        extraTraffic = share;
    }

    /** Applies to all later simulations. */
    void setObstructions(List<Obstruction> obstructed) {
        obstructions = obstructed;
    }

    /** Returns one result for each seed. */
    List<Run> simulate(TrafficPlan plan) throws IOException {
        return simulate(plan, Double.POSITIVE_INFINITY);
    }

    /** Stops after the first seed if its trips take longer than this, because a gridlock is slow to simulate. */
    List<Run> simulate(TrafficPlan plan, double maxSeconds) throws IOException {
        Files.writeString(
                directory.resolve("log.xml"), "<additional><edgeData id='all' file='roads.xml'/></additional>");
        List<Run> runs = new ArrayList<>();
        for (int seed = 1;
                seed <= SEEDS && (runs.isEmpty() || runs.getFirst().trips.seconds() <= maxSeconds);
                seed++) {
            run(plan, seed, ",log.xml");
            SortedMap<String, RoadLoad> roads = new TreeMap<>();
            SumoXml.read(directory.resolve("roads.xml"), (name, edge) -> {
                if (name.equals("edge")) {
                    double vehicles = SumoXml.number(edge, "entered") + SumoXml.number(edge, "departed");
                    roads.put(
                            SumoXml.text(edge, "id"),
                            new RoadLoad(vehicles, SumoXml.number(edge, "sampledSeconds") / Math.max(1, vehicles)));
                }
            });
            double stranded = obstructions.stream()
                    .filter(obstruction -> isClosed(obstruction) && roads.containsKey(obstruction.edge()))
                    .mapToDouble(obstruction -> roads.get(obstruction.edge()).vehicles())
                    .sum();
            runs.add(new Run(TripStatistics.read(directory), roads, Math.round(stranded)));
        }
        return runs;
    }

    /** See {@link TurningCounts#agreementWith}. */
    double measureFit() throws IOException {
        run(network.currentPlan(), 1, " --vehroute-output routes.xml --vehroute-output.exit-times");
        return counts.agreementWith(TurningCounts.ofRoutes(
                directory.resolve("routes.xml"), counts.turns(), counts.start(), counts.end(), counts.interval()));
    }

    /** Returns how many seconds each phase lasts on average under a plan, while the counts last. */
    Map<PhaseId, Double> measurePhases(TrafficPlan plan) throws IOException {
        Files.writeString(
                directory.resolve("log.xml"),
                plan.programs().stream()
                        .map(program -> SumoXml.format(
                                "<timedEvent type='SaveTLSSwitchStates' source='%s' dest='phases.xml'/>",
                                program.signal()))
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
    private void run(TrafficPlan plan, int seed, String more) throws IOException {
        Files.writeString(directory.resolve("plan.xml"), plan.toXml());
        Files.writeString(directory.resolve("obstructions.xml"), obstructionsXml());
        Files.writeString(directory.resolve("demand.xml"), divertedDemand(plan, seed));
        sumo.run(
                "sumo",
                directory,
                String.format(
                        Locale.ROOT,
                        "-n net.xml -r demand.xml --seed %d --scale %.2f -b %d -e %d %s -a plan.xml,obstructions.xml%s",
                        seed,
                        1 + extraTraffic * (seed - 1) / (SEEDS - 1),
                        counts.start() - LEAD_IN_SECONDS,
                        counts.end() + DRAIN_SECONDS,
                        TripStatistics.OPTIONS,
                        more));
    }

    private String divertedDemand(TrafficPlan plan, int seed) throws IOException {
        RandomGenerator drivers = new SplittableRandom(seed);
        return ROUTE_EDGES
                .matcher(Files.readString(directory.resolve("demand-" + seed + ".xml")))
                .replaceAll(match -> {
                    List<String> route = List.of(match.group().split(" "));
                    boolean complies = drivers.nextDouble() < Diversion.COMPLIANCE;
                    return Matcher.quoteReplacement(String.join(
                            " ",
                            plan.diversions().stream()
                                    .filter(_ -> complies)
                                    .flatMap(diversion -> diversion.applyTo(route).stream())
                                    .findFirst()
                                    .orElse(route)));
                });
    }

    /** Drivers know of a closure when they set out. A vehicle that stands in the middle of a lane blocks it. */
    private String obstructionsXml() {
        StringBuilder closed = new StringBuilder();
        StringBuilder xml = new StringBuilder("<additional>\n");
        for (Obstruction obstruction : obstructions) {
            if (isClosed(obstruction)) {
                closed.append(SumoXml.format("<closingReroute id='%s'/>", obstruction.edge()));
            } else {
                xml.append(
                        blockLane(obstruction.edge(), carLanes(obstruction).getFirst(), counts.start(), counts.end()));
            }
        }
        if (!closed.isEmpty()) {
            xml.append(SumoXml.format(
                            "<rerouter id='closures' edges='%s'><interval begin='0' end='%d'>",
                            String.join(" ", network.roads().edges().keySet()), counts.end() + DRAIN_SECONDS))
                    .append(closed)
                    .append("</interval></rerouter>\n");
        }
        return xml.append("</additional>\n").toString();
    }

    private static String blockLane(String edge, RoadNetwork.Lane lane, int from, int until) {
        return SumoXml.format(
                "<vehicle id='obstacle-%s' depart='%d' departPos='stop' departLane='%s'><route edges='%1$s'/>"
                        + "<stop lane='%s' endPos='%.1f' until='%d'/><param key='has.tripinfo.device' value='false'/>"
                        + "</vehicle>\n",
                edge, from, lane.key().substring(edge.length() + 1), lane.key(), lane.length() / 2, until);
    }

    private boolean isClosed(Obstruction obstruction) {
        return obstruction.closed() || carLanes(obstruction).size() < 2;
    }

    private List<RoadNetwork.Lane> carLanes(Obstruction obstruction) {
        return Stream.ofNullable(network.roads().edges().get(obstruction.edge()))
                .flatMap(edge -> edge.lanes().stream())
                .filter(RoadNetwork.Lane::allowsCars)
                .toList();
    }
}
