package org.chancery.demo.town;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.chancery.demo.town.SimulatedCity.Trip;
import org.chancery.demo.town.SimulatedCity.TripType;
import org.chancery.features.city.twin.CityVocabulary;
import org.chancery.features.city.twin.TrafficForecastService.Plan;
import org.chancery.testkit.Requires;
import org.chancery.testkit.Suite;
import org.chancery.testkit.Tool;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Tests the traffic behaviour that the traffic relief service relies on, without the twin.
 * {@code -Dchancery.seeds=1,2,3} sets the seeds, and {@code -Dchancery.lag=SECONDS} the delay from the jam to the
 * commands.
 */
@Requires(Tool.SUMO)
@Tag(Suite.INTEROP)
class TrafficReliefSimulationTest {

    private static final List<String> ENTRIES = List.of(
            CityVocabulary.id(CityVocabulary.DETECTOR, "A3B3"), CityVocabulary.id(CityVocabulary.DETECTOR, "G3F3"));
    private static final int LAG = Integer.getInteger("chancery.lag", 300);

    private static double raiseAt;

    @TempDir
    Path directory;

    /** @param jam the second at which an entry detector first reached the table's threshold; 0 if none did */
    private record RushHourResult(int jam, double maxOccupancy, List<Trip> trips) {

        double percentChange(RushHourResult other, TripType way) {
            return 100 * (Trip.meanSeconds(trips, way) / Trip.meanSeconds(other.trips, way) - 1);
        }
    }

    @BeforeAll
    static void readThreshold() throws IOException {
        try (InputStream table = TrafficReliefSimulationTest.class.getResourceAsStream(
                "/org/chancery/packs/traffic-relief/ctt-watch.dmn")) {
            Matcher cell = Pattern.compile("congestion-raiseAt\">\\s*<text>([0-9.]+)")
                    .matcher(new String(table.readAllBytes(), UTF_8));
            assertThat(cell.find()).isTrue();
            raiseAt = Double.parseDouble(cell.group(1));
        }
    }

    static LongStream seeds() {
        return Stream.of(System.getProperty("chancery.seeds", "1").split(",")).mapToLong(Long::parseLong);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void planBRelievesAJamAndSparesCrossTrafficWhileAnEasyRushHourShowsNone(long seed) {
        var unaided = CompletableFuture.supplyAsync(() -> simulateRushHour(seed, true, Plan.NONE));
        RushHourResult aided = simulateRushHour(seed, true, Plan.B);
        RushHourResult easy = simulateRushHour(seed, false, Plan.NONE);
        RushHourResult jammed = unaided.join();

        System.out.printf(
                "seed %d: jam at %d s; corridor %.0f -> %.0f s (%+.1f %%), cross %+.1f %%, bus %+.1f %%;"
                        + " fullest entry %.1f %%, on an easy day %.1f %%%n",
                seed,
                jammed.jam,
                Trip.meanSeconds(jammed.trips, TripType.CORRIDOR),
                Trip.meanSeconds(aided.trips, TripType.CORRIDOR),
                aided.percentChange(jammed, TripType.CORRIDOR),
                aided.percentChange(jammed, TripType.CROSS),
                aided.percentChange(jammed, TripType.BUS),
                jammed.maxOccupancy,
                easy.maxOccupancy);
        assertThat(easy.jam).isZero();
        assertThat(jammed.jam).isPositive().isEqualTo(aided.jam);
        assertThat(aided.trips).hasSameSizeAs(jammed.trips);
        assertThat(aided.percentChange(jammed, TripType.CORRIDOR)).isLessThan(-30);
        assertThat(aided.percentChange(jammed, TripType.CROSS)).isLessThan(5);
        assertThat(Trip.meanSeconds(aided.trips, TripType.BUS))
                .isLessThan(Trip.meanSeconds(aided.trips, TripType.CORRIDOR));
    }

    /** Simulates until all trips that start in the first rush hour have finished. */
    private RushHourResult simulateRushHour(long seed, boolean congested, Plan plan) {
        try (CitySimulationFixture fixture =
                CitySimulationFixture.simulated(directory.resolve(congested + "-" + plan), seed, congested)) {
            int jam = 0;
            double maxOccupancy = 0;
            List<Trip> trips = List.of();
            for (int second = 30; trips.isEmpty() || !trips.stream().allMatch(Trip::finished); second += 30) {
                assertThat(second).as("until all have arrived").isLessThan(2 * TrafficDemand.CYCLE_SECONDS);
                fixture.runSeconds(30);
                for (String entry : ENTRIES) {
                    maxOccupancy = Math.max(maxOccupancy, fixture.lastValue(entry, CityVocabulary.OCCUPANCY));
                }
                jam = jam == 0 && maxOccupancy >= raiseAt ? second : jam;
                if (jam > 0 && second == jam + LAG) {
                    fixture.apply(plan);
                }
                if (second >= TrafficDemand.RUSH_SECONDS) {
                    trips = fixture.simulation.trips(SyntheticCity.CORRIDOR).stream()
                            .filter(it -> !it.departure().isNegative()
                                    && it.departure().toSeconds() < TrafficDemand.RUSH_SECONDS)
                            .toList();
                }
            }
            assertThat(fixture.untrusted)
                    .as("true readings that would be doubted")
                    .isEmpty();
            return new RushHourResult(jam, maxOccupancy, trips);
        }
    }
}
