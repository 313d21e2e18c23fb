package org.chancery.demo.town;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.chancery.demo.town.SimulatedCity.TripType;
import org.chancery.features.city.twin.CityVocabulary;
import org.chancery.features.city.twin.DeviceUplink.Report;
import org.chancery.features.city.twin.TrafficForecastService.Outcome;
import org.chancery.features.city.twin.TrafficForecastService.Plan;
import org.chancery.testkit.Requires;
import org.chancery.testkit.Suite;
import org.chancery.testkit.Tool;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Requires(Tool.SUMO)
@Tag(Suite.INTEROP)
class SumoTrafficTest {

    private static final String SIGNAL = CityVocabulary.id(CityVocabulary.SIGNAL, "D3");
    private static final String OTHER_SIGNAL = CityVocabulary.id(CityVocabulary.SIGNAL, "C3");
    private static final String SIGN = CityVocabulary.id(CityVocabulary.SIGN, "A3B3");

    @TempDir
    Path directory;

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
        try (CitySimulationFixture fixture = CitySimulationFixture.simulated(directory, 1, true)) {
            assertThat(byDevice(fixture.runSeconds(1)))
                    .hasSize(300)
                    .containsEntry(SIGNAL, Map.of(CityVocabulary.PROGRAMME, "normal"))
                    .containsEntry(SIGN, Map.of(CityVocabulary.MESSAGE, "blank"))
                    .containsEntry(StreetGenerator.BUS_LINE, Map.of(CityVocabulary.SERVICE, "normal"));
            fixture.simulation.inject(new FaultInjection.Rejecting(OTHER_SIGNAL));

            assertThat(fixture.simulation.applyCommand(OTHER_SIGNAL, CityVocabulary.PROGRAMME, "peak"))
                    .contains("refused");
            assertThat(fixture.simulation.applyCommand(SIGNAL, CityVocabulary.PROGRAMME, "off"))
                    .contains("unsupported");
            fixture.apply(Plan.C);

            assertThat(byDevice(fixture.runSeconds(1)))
                    .containsEntry(SIGNAL, Map.of(CityVocabulary.PROGRAMME, "peak"))
                    .containsEntry(OTHER_SIGNAL, Map.of(CityVocabulary.PROGRAMME, "normal"))
                    .containsEntry(SIGN, Map.of(CityVocabulary.MESSAGE, "divert"))
                    .containsEntry(StreetGenerator.BUS_LINE, Map.of(CityVocabulary.SERVICE, "priority"));
        }
    }

    @Test
    void busesThatAreInTheKerbLaneWhenItClosesStillArrive() {
        try (CitySimulationFixture fixture = CitySimulationFixture.simulated(directory, 1, false)) {
            fixture.runSeconds(1);
            fixture.apply(Plan.B);
            fixture.runSeconds(360);
            fixture.apply(Plan.NONE);
            fixture.runSeconds(300);

            assertThat(fixture.simulation.trips(SyntheticCity.CORRIDOR))
                    .filteredOn(
                            it -> it.type() == TripType.BUS && it.departure().toSeconds() <= 300)
                    .hasSize(6)
                    .allMatch(it -> it.finished());
        }
    }

    @Test
    void forecastReportsThePlansApartAndLeavesTheTownAsItWas() {
        try (CitySimulationFixture forecasting = CitySimulationFixture.simulated(directory.resolve("asked"), 2, true);
                CitySimulationFixture control = CitySimulationFixture.simulated(directory.resolve("twin"), 2, true)) {
            forecasting.runSeconds(420);
            control.runSeconds(420);
            Set<ProcessHandle> before = simulators();

            List<Outcome> outcomes = forecasting.simulation.compare(SyntheticCity.CORRIDOR, Duration.ofMinutes(5));

            assertThat(outcomes).extracting(Outcome::plan).containsExactly(Plan.values());
            assertThat(outcomes.get(1).corridor())
                    .isLessThan(0.95 * outcomes.get(0).corridor());
            assertThat(outcomes.get(2).bus()).isLessThan(outcomes.get(1).bus());
            assertThat(outcomes.get(3).corridor()).isNotEqualTo(outcomes.get(2).corridor());
            assertThat(simulators()).isEqualTo(before);
            assertThat(forecasting.runSeconds(90)).isEqualTo(control.runSeconds(90));
        }
    }

    @Test
    void deadSumoIsReportedAndRestartedAndNoneIsLeftRunning() {
        Set<ProcessHandle> others = simulators();
        try (CitySimulationFixture fixture = CitySimulationFixture.simulated(directory, 1, true)) {
            fixture.runSeconds(1);
            simulators().stream().filter(it -> !others.contains(it)).forEach(own -> {
                own.destroyForcibly();
                own.onExit().join();
            });

            assertThat(fixture.simulation.applyCommand(SIGNAL, CityVocabulary.PROGRAMME, "peak"))
                    .contains("offline");
            assertThat(fixture.simulation.compare(SyntheticCity.CORRIDOR, Duration.ofMinutes(1)))
                    .isEmpty();
            assertThatThrownBy(() -> fixture.runSeconds(1))
                    .isInstanceOf(UncheckedIOException.class)
                    .hasMessageContaining("SUMO has failed");
            assertThat(fixture.runSeconds(1)).hasSize(300);
        }
        assertThat(simulators()).isEqualTo(others);
    }
}
