package org.chancery.twin.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.chancery.testkit.Requires;
import org.chancery.testkit.Suite;
import org.chancery.testkit.Tool;
import org.chancery.twin.Forecasts.Outcome;
import org.chancery.twin.Forecasts.Plan;
import org.chancery.twin.Mischief;
import org.chancery.twin.SimulatedCity.Way;
import org.chancery.twin.Terms;
import org.chancery.twin.Uplink.Report;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Requires(Tool.SUMO)
@Tag(Suite.INTEROP)
class SumoTrafficTest {

    private static final String SIGNAL = Terms.id(Terms.SIGNAL, "D3");
    private static final String OTHER_SIGNAL = Terms.id(Terms.SIGNAL, "C3");
    private static final String SIGN = Terms.id(Terms.SIGN, "A3B3");

    @TempDir
    Path folder;

    private static Map<String, Map<String, Object>> byDevice(List<Report> reports) {
        return reports.stream().collect(Collectors.toMap(Report::device, Report::values));
    }

    private static Set<ProcessHandle> simulators() {
        return ProcessHandle.current()
                .children()
                .filter(it -> it.info().command().orElse("").endsWith("/sumo"))
                .collect(Collectors.toSet());
    }

    @Test
    void afterAnOrderADeviceSaysAtOnceWhatSumoDoes() {
        try (Visit visit = Visit.simulated(folder, 1, true)) {
            assertThat(byDevice(visit.seconds(1)))
                    .hasSize(300)
                    .containsEntry(SIGNAL, Map.of(Terms.PROGRAMME, "normal"))
                    .containsEntry(SIGN, Map.of(Terms.MESSAGE, "blank"))
                    .containsEntry(Streets.BUS_LINE, Map.of(Terms.SERVICE, "normal"));
            visit.town.suffer(new Mischief.Refusing(OTHER_SIGNAL));

            assertThat(visit.town.order(OTHER_SIGNAL, Terms.PROGRAMME, "peak")).contains("refused");
            assertThat(visit.town.order(SIGNAL, Terms.PROGRAMME, "off")).contains("unsupported");
            visit.apply(Plan.C);

            assertThat(byDevice(visit.seconds(1)))
                    .containsEntry(SIGNAL, Map.of(Terms.PROGRAMME, "peak"))
                    .containsEntry(OTHER_SIGNAL, Map.of(Terms.PROGRAMME, "normal"))
                    .containsEntry(SIGN, Map.of(Terms.MESSAGE, "divert"))
                    .containsEntry(Streets.BUS_LINE, Map.of(Terms.SERVICE, "priority"));
        }
    }

    @Test
    void busesThatAreInTheKerbLaneWhenItClosesStillArrive() {
        try (Visit visit = Visit.simulated(folder, 1, false)) {
            visit.seconds(1);
            visit.apply(Plan.B);
            visit.seconds(360);
            visit.apply(Plan.NONE);
            visit.seconds(300);

            assertThat(visit.town.trips())
                    .filteredOn(it -> it.way() == Way.BUS && it.setOut().toSeconds() <= 300)
                    .hasSize(6)
                    .allMatch(it -> it.finished());
        }
    }

    @Test
    void aForecastTellsThePlansApartAndLeavesTheTownAsItWas() {
        try (Visit asked = Visit.simulated(folder.resolve("asked"), 2, true);
                Visit twin = Visit.simulated(folder.resolve("twin"), 2, true)) {
            asked.seconds(420);
            twin.seconds(420);
            Set<ProcessHandle> before = simulators();

            List<Outcome> outcomes = asked.town.compare(Duration.ofMinutes(5));

            assertThat(outcomes).extracting(Outcome::plan).containsExactly(Plan.values());
            assertThat(outcomes.get(1).corridor())
                    .isLessThan(0.95 * outcomes.get(0).corridor());
            assertThat(outcomes.get(2).bus()).isLessThan(outcomes.get(1).bus());
            assertThat(outcomes.get(3).corridor()).isNotEqualTo(outcomes.get(2).corridor());
            assertThat(simulators()).isEqualTo(before);
            assertThat(asked.seconds(90)).isEqualTo(twin.seconds(90));
        }
    }

    @Test
    void aSumoThatDiesIsToldOfAndStartedAnewAndNoneOutlivesTheTown() {
        Set<ProcessHandle> others = simulators();
        try (Visit visit = Visit.simulated(folder, 1, true)) {
            visit.seconds(1);
            simulators().stream().filter(it -> !others.contains(it)).forEach(own -> {
                own.destroyForcibly();
                own.onExit().join();
            });

            assertThat(visit.town.order(SIGNAL, Terms.PROGRAMME, "peak")).contains("offline");
            assertThat(visit.town.compare(Duration.ofMinutes(1))).isEmpty();
            assertThatThrownBy(() -> visit.seconds(1))
                    .isInstanceOf(UncheckedIOException.class)
                    .hasMessageContaining("SUMO has failed");
            assertThat(visit.seconds(1)).hasSize(300);
        }
        assertThat(simulators()).isEqualTo(others);
    }
}
