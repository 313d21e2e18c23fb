package org.chancery.demo.town;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.chancery.features.city.twin.CityVocabulary;
import org.chancery.testkit.Requires;
import org.chancery.testkit.Suite;
import org.chancery.testkit.Tool;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the traffic behaviour that the congestion alert relies on, without the twin. */
@Requires(Tool.SUMO)
@Tag(Suite.INTEROP)
class TrafficReliefSimulationTest {

    private static final List<String> ENTRIES = List.of(
            CityVocabulary.id(CityVocabulary.DETECTOR, "A3B3"), CityVocabulary.id(CityVocabulary.DETECTOR, "G3F3"));

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void onlyACongestedRushHourReachesTheAlertsThreshold(boolean congested, @TempDir Path directory)
            throws IOException {
        try (CitySimulationFixture fixture = CitySimulationFixture.simulated(directory, 1, congested)) {
            double maxOccupancy = 0;
            for (int second = 0; second < TrafficDemand.RUSH_SECONDS; second += 30) {
                fixture.runSeconds(30);
                for (String entry : ENTRIES) {
                    maxOccupancy = Math.max(maxOccupancy, fixture.lastValue(entry, CityVocabulary.OCCUPANCY));
                }
            }

            assertThat(maxOccupancy >= readThreshold())
                    .as("at %s%%", maxOccupancy)
                    .isEqualTo(congested);
            assertThat(fixture.untrusted)
                    .as("true readings that would be doubted")
                    .isEmpty();
        }
    }

    private double readThreshold() throws IOException {
        try (InputStream table = getClass().getResourceAsStream("/org/chancery/packs/traffic-relief/ctt-watch.dmn")) {
            Matcher cell = Pattern.compile("congestion-raiseAt\">\\s*<text>([0-9.]+)")
                    .matcher(new String(table.readAllBytes(), UTF_8));
            assertThat(cell.find()).isTrue();
            return Double.parseDouble(cell.group(1));
        }
    }
}
