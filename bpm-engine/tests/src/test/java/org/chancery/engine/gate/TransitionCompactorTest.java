package org.chancery.engine.gate;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.chancery.engine.spi.record.BusinessTransition;
import org.junit.jupiter.api.Test;

class TransitionCompactorTest {

    private static BusinessTransition activity(String type, String element, String instance) {
        return new BusinessTransition(type, Instant.EPOCH)
                .forCase("root")
                .atElement(element)
                .withInstance(instance);
    }

    private static BusinessTransition activityAt(String type, String element, String instance, long millis) {
        return new BusinessTransition(type, Instant.EPOCH.plusMillis(millis))
                .forCase("root")
                .atElement(element)
                .withInstance(instance);
    }

    private static BusinessTransition flow(String id, String from) {
        return new BusinessTransition("taken", Instant.EPOCH)
                .forCase("root")
                .atElement(id)
                .with("from", from)
                .with("facts", Map.of("ok", true));
    }

    private static List<String> compact(BusinessTransition... transitions) {
        return TransitionCompactor.compact(List.of(transitions)).stream()
                .map(t -> t.type() + " " + t.element().orElse("") + " "
                        + t.members().getOrDefault("flows", List.of()))
                .toList();
    }

    @Test
    void chainIsCompactedToItsActivityInstances() {
        assertThat(compact(
                        activity("completed", "task", "1"),
                        flow("f1", "task"),
                        activity("started", "fork", "2"),
                        activity("completed", "fork", "2"),
                        flow("f2", "fork"),
                        activity("started", "left", "3"),
                        flow("f3", "fork"),
                        activity("started", "right", "4")))
                .containsExactly("completed task [f1]", "passed fork [f2, f3]", "started left []", "started right []");
    }

    @Test
    void factsBelongToTheFlowsSource() {
        List<BusinessTransition> compacted =
                TransitionCompactor.compact(List.of(activity("completed", "gateway", "1"), flow("f1", "gateway")));
        assertThat(compacted)
                .singleElement()
                .satisfies(t -> assertThat(t.members())
                        .containsEntry("facts", Map.of("ok", true))
                        .containsEntry("flows", List.of("f1")));
    }

    @Test
    void enclosingScopeKeepsStartAndEnd() {
        assertThat(compact(
                        activity("started", "sub", "1"),
                        activity("started", "inner", "2"),
                        activity("completed", "inner", "2"),
                        activity("completed", "sub", "1")))
                .containsExactly("started sub []", "passed inner []", "completed sub []");
    }

    @Test
    void slowActivityKeepsStartAndEnd() {
        assertThat(compact(activity("started", "work", "1"), activityAt("completed", "work", "1", 999)))
                .containsExactly("passed work []");
        assertThat(compact(activity("started", "work", "1"), activityAt("completed", "work", "1", 1_000)))
                .containsExactly("started work []", "completed work []");
    }

    @Test
    void laterFlowStaysWithTheOtherFlowsOfItsFork() {
        assertThat(compact(
                        activity("completed", "fork", "1"),
                        flow("f1", "fork"),
                        activityAt("started", "left", "2", 0),
                        activityAt("completed", "left", "2", 5_000),
                        new BusinessTransition("taken", Instant.EPOCH.plusMillis(5_000))
                                .forCase("root")
                                .atElement("f2")
                                .with("from", "fork")))
                .containsExactly("completed fork [f1, f2]", "started left []", "completed left []");
    }

    @Test
    void flowWithoutAnIdIsASeparateTransition() {
        assertThat(compact(activity("completed", "task", "1"), flow(null, "task")))
                .containsExactly("completed task []", "taken  []");
    }

    @Test
    void otherVisitsToTheSameElementAreKeptApart() {
        assertThat(compact(activity("started", "join", "1"), activity("completed", "join", "2")))
                .containsExactly("started join []", "completed join []");
        assertThat(compact(activity("cancelled", "task", "1"), flow("f1", "task")))
                .containsExactly("cancelled task []", "taken f1 []");
    }
}
