package org.chancery.engine.insight;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.chancery.engine.CaseHistory;
import org.chancery.engine.CaseHistory.Kind;
import org.chancery.engine.CaseHistory.Step;
import org.chancery.engine.CaseHistory.Visit;
import org.chancery.engine.Insights.Analysis;
import org.junit.jupiter.api.Test;

/** Test records are comma-separated transitions, each with a type, an element and NAME=VALUE members. */
class ReadingTest {

    private static final Plan PLAN = new Plan(
            Stream.of("a", "b", "c")
                    .collect(Collectors.toMap(
                            Function.identity(), id -> new Step(id, "", Kind.TASK, List.of(), Optional.empty()))),
            Map.of("to-c", "c"));

    @Test
    void aJobGoesOnFromWhereItsFlowCameWhateverEndedMeanwhile() {
        CaseHistory history = read(
                "started a instance=1, started b instance=2",
                "completed a instance=1 flows=to-c",
                "completed b instance=2",
                "started c instance=3",
                "completed c instance=3, completed p");

        assertThat(history.visits()).extracting(Visit::critical).containsExactly(true, false, true);
    }

    @Test
    void aTaskThatATimerCutsShortWasWaitedFor() {
        CaseHistory history = read(
                "started a instance=1",
                "cancelled a instance=1, passed timer flows=to-c, started c instance=2",
                "completed c instance=2, completed p");

        assertThat(history.visits()).extracting(Visit::critical).containsExactly(true, true);
        assertThat(history.visits()).extracting(Visit::completed).containsExactly(false, true);
    }

    @Test
    void instancesOfOneActivityAreNoReworkAndTheirNumberMakesNoVariant() {
        String body = "started a#multiInstanceBody instance=m, passed a scope=m";
        Mining mining = new Mining();
        mining.add(read(body));
        mining.add(read(body + ", passed a scope=m"));

        assertThat(mining.analysis().variants()).hasSize(1);
    }

    @Test
    void aClockThatGoesBackMakesNoNegativeTime() {
        assertThat(read("started a instance=1", "completed a instance=1 at=1969-01-01T00:00:00Z")
                        .duration())
                .isEqualTo(Duration.ZERO);
    }

    @Test
    void variantsBeyondTheLimitAreOnlyCountedAndKnownOnesStillGrow() {
        Mining mining = new Mining();
        IntStream.range(0, Analysis.MOST_VARIANTS + 2).forEach(way -> mining.add(read("passed a flows=f" + way)));
        mining.add(read("passed a flows=f7"));

        assertThat(mining.analysis().unsorted()).isEqualTo(2);
        assertThat(mining.analysis().variants().getFirst().flows()).containsExactly("f7");
    }

    /** Builds a history from records that are one hour apart. */
    private static CaseHistory read(String... records) {
        Reading reading = new Reading("p", model -> PLAN);
        for (int entry = 0; entry < records.length; entry++) {
            ObjectNode head = JsonNodeFactory.instance
                    .objectNode()
                    .put("process", "p")
                    .put("time", Instant.ofEpochSecond(3600L * entry).toString());
            for (String transition : records[entry].split(", ")) {
                reading.add(new Told(entry, head, transition(transition.split(" "))));
            }
        }
        return reading.history("case", "main", step -> true).orElseThrow();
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
