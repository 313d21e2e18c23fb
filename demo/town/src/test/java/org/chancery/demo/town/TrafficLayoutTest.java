package org.chancery.demo.town;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import org.chancery.features.city.importer.RoadNetwork.Phase;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TrafficLayoutTest {

    /** Link 0 is the corridor's. The last green phase has a minimum of its own. */
    private static final List<Phase> PROGRAMME = List.of(
            new Phase(30, 0, "Grr"),
            new Phase(12, 0, "yGr"),
            new Phase(20, 0, "rGr"),
            new Phase(15, 0, "rrr"),
            new Phase(20, 18, "rrg"));

    @ParameterizedTest
    @CsvSource({"0, 30, 20, 20", "5, 35, 15, 20", "60, 42, 10, 18"})
    void peakProgrammeKeepsTheCycleClearanceTimesAndMinimumGreens(
            int extra, double corridor, double second, double third) {
        assertThat(TrafficLayout.shiftGreen(PROGRAMME, Set.of(0), extra))
                .extracting(Phase::seconds)
                .containsExactly(corridor, 12.0, second, 15.0, third);
    }

    @Test
    void greenTimeThatIsSplitIntoShortPhasesIsShortenedButClearanceIsNot() {
        List<Phase> phases = List.of(
                new Phase(20, 0, "Grr"),
                new Phase(3, 0, "yrG"),
                new Phase(5, 0, "rrG"),
                new Phase(8, 0, "rGG"),
                new Phase(8, 0, "rGG"),
                new Phase(3, 0, "ryy"));

        assertThat(TrafficLayout.shiftGreen(phases, Set.of(0), 30))
                .map(Phase::seconds)
                .containsExactly(26.0, 3.0, 5.0, 3.0, 7.0, 3.0);
    }

    @Test
    void signalOffAnyCorridorKeepsItsTimes() {
        assertThat(TrafficLayout.shiftGreen(PROGRAMME, Set.of(), 10)).isEqualTo(PROGRAMME);
    }
}
