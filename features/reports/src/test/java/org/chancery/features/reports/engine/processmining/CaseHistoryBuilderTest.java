package org.chancery.features.reports.engine.processmining;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.chancery.engine.spi.record.ParsedTransition;
import org.chancery.features.reports.api.CaseHistory;
import org.chancery.features.reports.api.CaseHistory.ActivityRun;
import org.chancery.features.reports.api.CaseHistory.Kind;
import org.chancery.features.reports.api.CaseHistory.Step;
import org.chancery.features.reports.api.ProcessMiningService.Analysis;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** Test records are comma-separated transitions, each with a type, an element and NAME=VALUE members. */
class CaseHistoryBuilderTest {

    private static final MiningModel PLAN = new MiningModel(
            Stream.of("a", "b", "c")
                    .collect(Collectors.toMap(
                            Function.identity(), id -> new Step(id, "", Kind.TASK, List.of(), Optional.empty()))),
            Map.of("to-c", "c"));

    @Test
    void jobContinuesFromWhereItsFlowCameWhateverEndedMeanwhile() {
        CaseHistory history = read(
                "started a instance=1, started b instance=2",
                "completed a instance=1 flows=to-c",
                "completed b instance=2",
                "started c instance=3",
                "completed c instance=3, completed p");

        assertThat(history.activityRuns()).extracting(ActivityRun::critical).containsExactly(true, false, true);
    }

    @Test
    void taskThatATimerCutsShortWasWaitedFor() {
        CaseHistory history = read(
                "started a instance=1",
                "cancelled a instance=1, passed timer flows=to-c, started c instance=2",
                "completed c instance=2, completed p");

        assertThat(history.activityRuns()).extracting(ActivityRun::critical).containsExactly(true, true);
        assertThat(history.activityRuns()).extracting(ActivityRun::completed).containsExactly(false, true);
    }

    @Test
    void instancesOfOneActivityAreNoReworkAndTheirNumberMakesNoVariant() {
        String body = "started a#multiInstanceBody instance=m, passed a scope=m";
        ProcessMiner miner = new ProcessMiner();
        miner.add(read(body));
        miner.add(read(body + ", passed a scope=m"));

        assertThat(miner.analysis().variants()).hasSize(1);
    }

    @Test
    void clockThatGoesBackMakesNoNegativeTime() {
        assertThat(read("started a instance=1", "completed a instance=1 at=1969-01-01T00:00:00Z")
                        .duration())
                .isEqualTo(Duration.ZERO);
    }

    @Test
    void variantsBeyondTheLimitAreOnlyCountedAndKnownOnesStillGrow() {
        ProcessMiner miner = new ProcessMiner();
        IntStream.range(0, Analysis.MAX_VARIANTS + 2).forEach(variant -> miner.add(read("passed a flows=f" + variant)));
        miner.add(read("passed a flows=f7"));

        assertThat(miner.analysis().unclassified()).isEqualTo(2);
        assertThat(miner.analysis().variants().getFirst().flows()).containsExactly("f7");
    }

    /** Builds a history from records that are one hour apart. */
    private static CaseHistory read(String... records) {
        CaseHistoryBuilder builder = new CaseHistoryBuilder("p", model -> PLAN);
        for (int entry = 0; entry < records.length; entry++) {
            ObjectNode head = JsonNodeFactory.instance
                    .objectNode()
                    .put("process", "p")
                    .put("time", Instant.ofEpochSecond(3600L * entry).toString());
            for (String transition : records[entry].split(", ")) {
                builder.add(new ParsedTransition(entry, head, transition(transition.split(" "))));
            }
        }
        return builder.build("case", "main", step -> true).orElseThrow();
    }

    private static ObjectNode transition(String[] words) {
        ObjectNode own =
                JsonNodeFactory.instance.objectNode().put("type", words[0]).put("element", words[1]);
        Stream.of(words).skip(2).map(member -> member.split("=")).forEach(member -> {
            if (member[0].equals("flows")) {
                own.putArray("flows").add(member[1]);
            } else {
                own.put(member[0], member[1]);
            }
        });
        return own;
    }
}
