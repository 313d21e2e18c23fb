package org.chancery.perf.city;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.chancery.demo.town.ScenarioPeriod;
import org.chancery.features.city.importer.RoadNetwork;
import org.chancery.features.city.planning.SignalNetwork;
import org.chancery.features.city.planning.SumoInstallation;
import org.chancery.features.city.planning.TrafficPlan;
import org.chancery.features.city.planning.TripStatistics;

/** Runs a SUMO scenario without a twin, with the seeds from 1 to {@code seeds}. */
record ScenarioBaseline(Path directory, ScenarioPeriod period, int seeds) {

    /** How long a run goes on after its period. */
    static final Duration DRAIN = Duration.ofHours(1);

    private static final Duration BLOCKED_AFTER = Duration.ofMinutes(15);
    private static final Duration BLOCKED_FOR = Duration.ofMinutes(20);
    private static final int MIN_BLOCKED_METRES = 50;
    private static final Pattern ROUTE = Pattern.compile("<route edges=\"([^\"]*)\"");

    /** @param plan timings to load as a file */
    List<TripStatistics> simulate(List<Path> files, Optional<TrafficPlan> plan) throws IOException {
        StringJoiner routes = new StringJoiner(",");
        StringJoiner additional = new StringJoiner(",");
        for (int i = 0; i < files.size(); i++) {
            Files.copy(files.get(i), directory.resolve(i + ".xml"), StandardCopyOption.REPLACE_EXISTING);
            if (i > 0) {
                (files.get(i).toString().endsWith(".rou.xml") ? routes : additional).add(i + ".xml");
            }
        }
        Files.writeString(
                directory.resolve("plan.xml"), plan.map(TrafficPlan::toXml).orElse("<additional/>"));
        additional.add("plan.xml");
        List<TripStatistics> runs = new ArrayList<>();
        for (int seed = 1; seed <= seeds; seed++) {
            String options =
                    "-n 0.xml -r %s -a %s --seed %d -b %d -e %d --collision.action none --vehroute-output routes.xml %s"
                            .formatted(
                                    routes,
                                    additional,
                                    seed,
                                    period.start(),
                                    period.end() + DRAIN.toSeconds(),
                                    TripStatistics.OPTIONS);
            SumoInstallation.find().orElseThrow().run("sumo", directory, options);
            runs.add(TripStatistics.read(directory));
        }
        return runs;
    }

    /**
     * Returns a route file in which a vehicle stands for 20 minutes on a road with a single lane. It is the one that most
     * trips of the last run took. Where there is a second lane, drivers pass the vehicle with little delay.
     */
    Path blockBusiestLane(SignalNetwork network) throws IOException {
        Map<String, Long> trips = ROUTE.matcher(Files.readString(directory.resolve("routes.xml")))
                .results()
                .flatMap(route -> List.of(route.group(1).split(" ")).stream())
                .collect(Collectors.groupingBy(edge -> edge, Collectors.counting()));
        RoadNetwork.Edge edge = network.roads().edges().values().stream()
                .filter(it -> it.lanes().size() == 1 && it.lanes().getFirst().length() >= MIN_BLOCKED_METRES)
                .max(Comparator.comparing(it -> trips.getOrDefault(it.key(), 0L)))
                .orElseThrow();
        RoadNetwork.Lane lane = edge.lanes().getFirst();
        long from = period.start() + BLOCKED_AFTER.toSeconds();
        System.out.printf("Blocked: lane %s, on a road with %d trips%n", lane.key(), trips.get(edge.key()));
        return Files.writeString(
                directory.resolve("blocked.rou.xml"),
                String.format(
                        Locale.ROOT,
                        "<routes><vehicle id='obstacle' depart='%d' departPos='stop' departLane='first'><route edges='%s'/>"
                                + "<stop lane='%s' endPos='%.1f' duration='%d'/>"
                                + "<param key='has.tripinfo.device' value='false'/></vehicle></routes>",
                        from,
                        edge.key(),
                        lane.key(),
                        lane.length() / 2,
                        BLOCKED_FOR.toSeconds()));
    }
}
