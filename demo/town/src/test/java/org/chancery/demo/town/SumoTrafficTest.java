package org.chancery.demo.town;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.chancery.features.city.twin.CityVocabulary;
import org.chancery.features.city.twin.DeviceUplink.Report;
import org.chancery.features.city.twin.PlanCommand;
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

    private static final String TIMINGS = command("10-20 3 30-60 3");
    private static final String DIVERT = command(PlanCommand.DIVERT);

    @TempDir
    Path directory;

    /** Returns a command that expires after five minutes. */
    private static String command(String setting) {
        return PlanCommand.of("3fa9c1d2", CitySimulationFixture.MORNING.plusSeconds(300), setting)
                .toValue();
    }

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

            assertThat(fixture.simulation.applyCommand(OTHER_SIGNAL, CityVocabulary.PROGRAMME, TIMINGS))
                    .contains("refused");
            assertThat(fixture.simulation.applyCommand(SIGNAL, CityVocabulary.PROGRAMME, command("20 3")))
                    .contains("unsupported");
            fixture.simulation.applyCommand(SIGNAL, CityVocabulary.PROGRAMME, TIMINGS);
            fixture.simulation.applyCommand(SIGN, CityVocabulary.MESSAGE, DIVERT);

            assertThat(byDevice(fixture.runSeconds(1)))
                    .containsEntry(SIGNAL, Map.of(CityVocabulary.PROGRAMME, TIMINGS))
                    .containsEntry(OTHER_SIGNAL, Map.of(CityVocabulary.PROGRAMME, "normal"))
                    .containsEntry(SIGN, Map.of(CityVocabulary.MESSAGE, DIVERT));

            fixture.runSeconds(297);
            assertThat(byDevice(fixture.runSeconds(1)))
                    .as("when the plan expires")
                    .containsEntry(SIGNAL, Map.of(CityVocabulary.PROGRAMME, "normal"))
                    .containsEntry(SIGN, Map.of(CityVocabulary.MESSAGE, "blank"));
        }
    }

    @Test
    void driversFollowASignAndTheDetectorCountsTheirTurn() {
        assertThat(countRightTurns(DIVERT)).isGreaterThan(countRightTurns("blank") + 5);
    }

    private int countRightTurns(String message) {
        try (CitySimulationFixture fixture = CitySimulationFixture.simulated(directory, 1, true)) {
            fixture.runSeconds(1);
            fixture.simulation.applyCommand(SIGN, CityVocabulary.MESSAGE, message);
            return fixture.runSeconds(290).stream()
                    .filter(report -> report.device().equals(CityVocabulary.id(CityVocabulary.DETECTOR, "A3B3")))
                    .map(report -> (String) report.values().get(CityVocabulary.TURNS))
                    .mapToInt(turns -> Integer.parseInt(turns.replaceAll(".*B3B2=(\\d+).*", "$1")))
                    .sum();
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

            assertThat(fixture.simulation.applyCommand(SIGNAL, CityVocabulary.PROGRAMME, TIMINGS))
                    .contains("offline");
            assertThatThrownBy(() -> fixture.runSeconds(1))
                    .isInstanceOf(UncheckedIOException.class)
                    .hasMessageContaining("SUMO has failed");
            assertThat(fixture.runSeconds(1)).hasSize(300);
        }
        assertThat(simulators()).isEqualTo(others);
    }
}
