package org.chancery.features.city.planning;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.chancery.features.city.planning.SignalProgram.Phase;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SignalPlanValidatorTest {

    private SignalNetwork network;

    @BeforeEach
    void readNetwork(@TempDir Path directory) throws IOException {
        network = SignalNetwork.read(List.of(Files.writeString(directory.resolve("a.net.xml"), """
                <net><tlLogic id="J" type="static" programID="0">
                  <phase state="Gr" duration="60"/>
                  <phase state="yr" duration="4" minDur="1" maxDur="9"/>
                  <phase state="rr" duration="8"/>
                  <phase state="rG" duration="30" minDur="22" maxDur="70"/>
                  <phase state="rg" duration="4"/>
                  <phase state="gG" duration="20" minDur="5"/>
                </tlLogic></net>""")));
    }

    @Test
    void onlyGreensMayVaryAndNoneFallsBelowTenSecondsOrTheEngineersMinimum() {
        assertThat(network.programs().getFirst().phases())
                .extracting(Phase::min, Phase::max)
                .containsExactly(tuple(10, 120), tuple(4, 4), tuple(8, 8), tuple(22, 70), tuple(4, 4), tuple(10, 40));
    }

    @Test
    void timingsInUseAndAGreenWithinItsBoundsAreSafe() {
        assertThat(findUnsafe(network.currentPlan())).isEmpty();
        assertThat(findUnsafe(replace(3, new Phase("rG", 30, 22, 70)))).isEmpty();
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "shorter yellow, 1, yr, 3, 3, 3",
        "shorter all-red, 2, rr, 7, 7, 7",
        "green below the minimum, 3, rG, 30, 21, 30",
        "green above the maximum, 3, rG, 30, 22, 71",
        "duration outside its own bounds, 0, Gr, 5, 10, 60",
        "conflicting greens, 0, GG, 60, 60, 60",
        "cycle above three minutes, 0, Gr, 115, 115, 115"
    })
    void unsafeChangeIsFound(String change, int index, String state, int duration, int min, int max) {
        assertThat(findUnsafe(replace(index, new Phase(state, duration, min, max))))
                .containsExactly("J");
    }

    @Test
    void missingPhaseOrSignalIsFound() {
        List<Phase> phases = network.currentPlan().programs().getFirst().phases();

        assertThat(findUnsafe(new TrafficPlan("short", List.of(new SignalProgram("J", 0, phases.subList(0, 5))))))
                .containsExactly("J");
        assertThat(findUnsafe(new TrafficPlan("empty", List.of()))).containsExactly("J");
    }

    @Test
    void junctionMustBeCountedOnlyIfTheQueueCanBlockIt(@TempDir Path directory) throws IOException {
        String edges = Stream.of("exit", "near", "far", "nearSide", "farSide")
                .map("<edge id='%s'><lane id='%1$s_0' speed='14' length='150' shape='0,0 1,1'/></edge>"::formatted)
                .collect(Collectors.joining());
        Path file = Files.writeString(directory.resolve("b.net.xml"), """
                <net>%s<tlLogic id="J" type="static" programID="0"><phase state="G" duration="60"/></tlLogic>
                  <connection from="near" to="exit" %s tl="J" state="o"/>
                  <connection from="far" to="near" %2$s state="M"/>
                  <connection from="nearSide" to="near" %2$s state="m"/>
                  <connection from="farSide" to="far" %2$s state="m"/></net>""".formatted(edges, "fromLane='0' toLane='0'"));

        SignalNetwork junctions = SignalNetwork.read(List.of(file));

        assertThat(junctions.turnsToCount())
                .containsExactlyInAnyOrder(
                        new Turn("near", "exit"), new Turn("far", "near"), new Turn("nearSide", "near"));
        assertThat(junctions.sideRoads()).isEqualTo(Map.of("nearSide", "J"));
        assertThat(junctions.programs().getFirst().toTimings()).isEqualTo("10-120");
        assertThat(junctions
                        .freezeSignalsBehind(List.of("nearSide"))
                        .programs()
                        .getFirst()
                        .toTimings())
                .isEqualTo("60");
    }

    private TrafficPlan replace(int index, Phase phase) {
        List<Phase> phases =
                new ArrayList<>(network.currentPlan().programs().getFirst().phases());
        phases.set(index, phase);
        return new TrafficPlan("changed", List.of(new SignalProgram("J", 0, phases)));
    }

    private List<String> findUnsafe(TrafficPlan plan) {
        return new SignalPlanValidator(network).findUnsafeSignals(plan);
    }
}
