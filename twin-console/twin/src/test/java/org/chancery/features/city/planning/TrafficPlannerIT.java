package org.chancery.features.city.planning;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.chancery.features.city.planning.TrafficForecast.Alternative;
import org.chancery.features.city.planning.TrafficForecast.RoadChange;
import org.chancery.features.city.planning.TrafficForecaster.Controllers;
import org.chancery.features.city.planning.TurningCounts.Count;
import org.chancery.testkit.Requires;
import org.chancery.testkit.Suite;
import org.chancery.testkit.Tool;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Forecasts closures, blocked lanes and diversions on this network. Reality is a simulation with routes that the planner
 * never sees.
 *
 * <pre>
 *            out ↗ ↘ back        north ↑
 *   entry →     main     → approach → signal → exit
 *                                south ↑
 * </pre>
 */
@Requires(Tool.SUMO)
@Tag(Suite.INTEROP)
class TrafficPlannerIT {

    private static final String MAIN_ROAD = "entry main approach exit";
    private static final String BYPASS = "entry out back approach exit";
    private static final int LIGHT = 600;

    /** More vehicles per hour than one lane carries. */
    private static final int HEAVY = 2_600;

    private SumoInstallation sumo;
    private TrafficPlanner planner;

    @TempDir
    private Path directory;

    @BeforeEach
    void buildNetwork() throws IOException {
        sumo = SumoInstallation.find().orElseThrow();
        Files.writeString(directory.resolve("nodes.xml"), """
                <nodes><node id="W" x="-1400" y="0"/><node id="A" x="-1000" y="0"/><node id="P" x="-700" y="500"/>
                <node id="B" x="-400" y="0"/><node id="J" x="0" y="0" type="traffic_light"/><node id="E" x="200" y="0"/>
                <node id="S" x="0" y="-200"/><node id="N" x="0" y="200"/></nodes>""");
        Files.writeString(directory.resolve("edges.xml"), """
                <edges><edge id="entry" from="W" to="A" numLanes="2"/><edge id="main" from="A" to="B" numLanes="2"/>
                <edge id="out" from="A" to="P"/><edge id="back" from="P" to="B"/>
                <edge id="approach" from="B" to="J" numLanes="4"/><edge id="exit" from="J" to="E" numLanes="4"/>
                <edge id="south" from="S" to="J"/><edge id="north" from="J" to="N"/></edges>""");
        sumo.run("netconvert", directory, "-n nodes.xml -e edges.xml -o town.net.xml");
        planner = new TrafficPlanner(sumo, SignalNetwork.read(List.of(directory.resolve("town.net.xml"))));
    }

    @Test
    void closureCostsTheTimeOfTheWayRound() throws IOException {
        Alternative closed = forecast(LIGHT, new Obstruction("main", true));

        double real = drive(BYPASS).changeFrom(drive(MAIN_ROAD));
        assertThat(real).isGreaterThan(15);
        assertThat(closed.percent().mean()).isCloseTo(real, within(5.0));
        assertThat(closed.stranded()).isZero();
    }

    @Test
    void closureWithoutAWayRoundStrandsItsTrips() throws IOException {
        assertThat(forecast(LIGHT, new Obstruction("approach", true)).stranded())
                .isGreaterThanOrEqualTo(LIGHT / 2);
    }

    @Test
    void blockedLaneDelaysHeavyTrafficButHardlyLightTraffic() throws IOException {
        Alternative heavy = forecast(HEAVY, new Obstruction("main", false));

        assertThat(heavy.percent().best()).isGreaterThan(20);
        assertThat(heavy.roads()).first().extracting(RoadChange::edge).isIn("entry", "main");
        assertThat(forecast(LIGHT, new Obstruction("main", false)).percent().mean())
                .isCloseTo(0, within(5.0));
    }

    @Test
    void diversionHelpsOnlyWhileTheMainRoadIsJammed() throws IOException {
        assertThat(forecastDiversion(HEAVY, List.of(new Obstruction("main", false))))
                .isNegative();
        assertThat(forecastDiversion(LIGHT, List.of())).isPositive();
    }

    @Test
    void roadWithoutCountsHasNoForecast() {
        assertThatThrownBy(() -> forecast(LIGHT, new Obstruction("out", true))).isInstanceOf(PlanningException.class);
    }

    private Alternative forecast(int hourlyFlow, Obstruction obstruction) throws IOException {
        return planner.forecastObstruction(counts(hourlyFlow), obstruction)
                .alternatives()
                .getFirst();
    }

    /** Returns what the sign alone changes, in percent. */
    private double forecastDiversion(int hourlyFlow, List<Obstruction> obstructions) throws IOException {
        Diversion bypass = new Diversion("sign", List.of("entry", "out", "back", "approach"));
        return planner
                .forecastPlans(counts(hourlyFlow), Controllers.FIXED_TIME, obstructions, List.of(bypass))
                .alternatives()
                .stream()
                .filter(alternative -> alternative.plan().name().equals("current-divert"))
                .findFirst()
                .orElseThrow()
                .percent()
                .mean();
    }

    /** Returns the counts of half an hour, or a quarter for heavy traffic, which is slow to simulate. */
    private static TurningCounts counts(int hourlyFlow) {
        Map<Turn, Integer> flows = Map.of(
                new Turn("entry", "main"),
                hourlyFlow,
                new Turn("main", "approach"),
                hourlyFlow,
                new Turn("approach", "exit"),
                hourlyFlow,
                new Turn("approach", "north"),
                0,
                new Turn("south", "exit"),
                0,
                new Turn("south", "north"),
                100);
        return new TurningCounts(
                TurningCounts.LONG_INTERVAL,
                Stream.of(0, TurningCounts.LONG_INTERVAL)
                        .limit(hourlyFlow == HEAVY ? 1 : 2)
                        .flatMap(start -> flows.entrySet().stream()
                                .sorted(Map.Entry.comparingByKey(Comparator.comparing(Turn::toString)))
                                .map(flow -> new Count(flow.getKey(), start, flow.getValue() / 4)))
                        .toList());
    }

    private TripStatistics drive(String route) throws IOException {
        Files.writeString(directory.resolve("real.xml"), """
                <routes><flow id="through" end="1800" vehsPerHour="%d" departLane="best" departSpeed="max">
                <route edges="%s"/></flow><flow id="side" from="south" to="north" end="1800" vehsPerHour="100"/>
                </routes>""".formatted(LIGHT, route));
        sumo.run("sumo", directory, "-n town.net.xml -r real.xml --seed 7 " + TripStatistics.OPTIONS);
        return TripStatistics.read(directory);
    }
}
