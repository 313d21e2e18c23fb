package org.chancery.perf.alerts;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.chancery.features.city.twin.alerting.AlertDryRun;
import org.junit.jupiter.api.Test;

class AlertsBenchTest {

    @Test
    void labelledDayMissesNoClearEventAndIgnoresSingleDeviceFaults() {
        AlertScorecard score = AlertsBench.run(1, 1, 237).score();
        score.print(System.out);
        assertThat(score.scores()).allMatch(line -> line.episodes() > 0 && line.correct() > 0);
        assertThat(score.missed())
                .doesNotContainKeys(EpisodeKind.JAM, EpisodeKind.SMOG, EpisodeKind.LAMP_FAILS, EpisodeKind.DEVICE_DIES);
        assertThat(score.falsePositives().keySet())
                .filteredOn(what -> what.startsWith("congestion") || what.startsWith("pollution"))
                .isSubsetOf("congestion for all three spoofed");
        assertThat(score.score("silent").precision()).isEqualTo(1);
    }

    @Test
    void activeAlertCountsOnceAndOnlyUnderTheExpectedRule() {
        AlertScorecard score = new AlertScorecard(List.of(
                new LabelledEpisode(EpisodeKind.JAM, "east", 0, 600, 60),
                new LabelledEpisode(EpisodeKind.JAM, "west", 0, 600, 60),
                new LabelledEpisode(EpisodeKind.PLATOON, "east", 5_000, 5_060, 60)));
        score.record(240, List.of(alert("congestion", "east"), alert("stuck", "west")));
        score.record(270, List.of(alert("congestion", "east")));
        score.record(900, List.of());
        score.record(5_060, List.of(alert("congestion", "east")));
        assertThat(score.score("congestion"))
                .isEqualTo(new AlertScorecard.RuleScore("congestion", 2, 2, 1, List.of(240L)));
        assertThat(score.falsePositives()).containsOnlyKeys("congestion for platoon", "stuck for jam");
    }

    private static AlertDryRun.Alert alert(String rule, String subject) {
        return new AlertDryRun.Alert(rule, subject, List.of(), true);
    }
}
