package org.chancery.twin.simulation;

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
import org.chancery.testkit.Requires;
import org.chancery.testkit.Suite;
import org.chancery.testkit.Tool;
import org.chancery.twin.Forecasts.Plan;
import org.chancery.twin.SimulatedCity.Trip;
import org.chancery.twin.SimulatedCity.Way;
import org.chancery.twin.Terms;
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
class ReliefTest {

    private static final List<String> ENTRIES =
            List.of(Terms.id(Terms.DETECTOR, "A3B3"), Terms.id(Terms.DETECTOR, "G3F3"));
    private static final int LAG = Integer.getInteger("chancery.lag", 300);

    private static double raiseAt;

    @TempDir
    Path folder;

    /** @param jam the second at which an entry detector first reached the table's threshold; 0 if none did */
    private record Rush(int jam, double fullest, List<Trip> trips) {

        double change(Rush other, Way way) {
            return 100 * (Trip.mean(trips, way) / Trip.mean(other.trips, way) - 1);
        }
    }

    @BeforeAll
    static void readTheTable() throws IOException {
        try (InputStream table = ReliefTest.class.getResourceAsStream("/decisions/ctt-watch.dmn")) {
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
        var unaided = CompletableFuture.supplyAsync(() -> rush(seed, true, Plan.NONE));
        Rush aided = rush(seed, true, Plan.B);
        Rush easy = rush(seed, false, Plan.NONE);
        Rush jammed = unaided.join();

        System.out.printf(
                "seed %d: jam at %d s; corridor %.0f -> %.0f s (%+.1f %%), cross %+.1f %%, bus %+.1f %%;"
                        + " fullest entry %.1f %%, on an easy day %.1f %%%n",
                seed,
                jammed.jam,
                Trip.mean(jammed.trips, Way.CORRIDOR),
                Trip.mean(aided.trips, Way.CORRIDOR),
                aided.change(jammed, Way.CORRIDOR),
                aided.change(jammed, Way.CROSS),
                aided.change(jammed, Way.BUS),
                jammed.fullest,
                easy.fullest);
        assertThat(easy.jam).isZero();
        assertThat(jammed.jam).isPositive().isEqualTo(aided.jam);
        assertThat(aided.trips).hasSameSizeAs(jammed.trips);
        assertThat(aided.change(jammed, Way.CORRIDOR)).isLessThan(-30);
        assertThat(aided.change(jammed, Way.CROSS)).isLessThan(5);
        assertThat(Trip.mean(aided.trips, Way.BUS)).isLessThan(Trip.mean(aided.trips, Way.CORRIDOR));
    }

    /** Simulates until all trips that start in the first rush hour have finished. */
    private Rush rush(long seed, boolean congested, Plan plan) {
        try (Visit visit = Visit.simulated(folder.resolve(congested + "-" + plan), seed, congested)) {
            int jam = 0;
            double fullest = 0;
            List<Trip> trips = List.of();
            for (int second = 30; trips.isEmpty() || !trips.stream().allMatch(Trip::finished); second += 30) {
                assertThat(second).as("until all have arrived").isLessThan(2 * Demand.ROUND);
                visit.seconds(30);
                for (String entry : ENTRIES) {
                    fullest = Math.max(fullest, visit.number(entry, Terms.OCCUPANCY));
                }
                jam = jam == 0 && fullest >= raiseAt ? second : jam;
                if (jam > 0 && second == jam + LAG) {
                    visit.apply(plan);
                }
                if (second >= Demand.RUSH) {
                    trips = visit.town.trips().stream()
                            .filter(it ->
                                    !it.setOut().isNegative() && it.setOut().toSeconds() < Demand.RUSH)
                            .toList();
                }
            }
            assertThat(visit.doubted).as("true readings that would be doubted").isEmpty();
            return new Rush(jam, fullest, trips);
        }
    }
}
