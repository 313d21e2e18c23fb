package org.chancery.features.reports.eventlog;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.chancery.features.reports.eventlog.EventLogAssertions.texts;

import java.io.ByteArrayOutputStream;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.chancery.engine.api.cases.CaseService.Status;
import org.chancery.features.reports.api.CaseHistory;
import org.chancery.features.reports.api.CaseHistory.ActivityRun;
import org.chancery.features.reports.api.CaseHistory.DecisionEvaluation;
import org.chancery.features.reports.api.CaseHistory.Event;
import org.chancery.features.reports.api.CaseHistory.EventType;
import org.chancery.features.reports.api.CaseHistory.Kind;
import org.chancery.features.reports.api.CaseHistory.Step;
import org.chancery.features.reports.eventlog.EventLogExport.Format;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

class EventLogExportTest {

    private static final Instant MONDAY = Instant.parse("2026-11-23T01:00:00Z");
    private static final Map<String, String> TEXTS = Map.of("element.check", "审核 <&\"\u0001>");
    private static final List<CaseHistory> TWO = List.of(history("a", "main"), history("b", "east"));

    @Test
    void xesHasATraceForEachCaseAndTheLifecycleOfEachTask() throws Exception {
        byte[] xes = export(Format.XES, TWO);

        assertThat(texts(xes, "/log/trace/string[@key='concept:name']/@value")).containsExactly("a", "b");
        assertThat(texts(xes, "/log/trace[1]/event/*[@key='lifecycle:transition']/@value"))
                .containsExactly(
                        "complete", "schedule", "schedule", "start", "suspend", "resume", "complete", "withdraw");
        assertThat(texts(xes, "/log/trace[1]/event/int[@key='ledger_index']/@value"))
                .containsExactly("7", "7", "7", "8", "9", "10", "11", "11");
        assertThat(texts(xes, "/log/trace[1]/event[2]/string/@value")).contains("审核 <&\" >", "amr");
    }

    @Test
    void bothFormsOfOcelHaveTheSameEventsAndEveryObjectThatTheseName() throws Exception {
        JsonNode json = JsonMapper.shared().readTree(export(Format.OCEL_JSON, TWO));
        byte[] xml = export(Format.OCEL_XML, TWO);

        List<String> objects = members(json.path("objects"), "id");
        assertThat(objects).doesNotHaveDuplicates().isEqualTo(texts(xml, "/log/objects/object/@id"));
        assertThat(json.findValuesAsString("objectId")).hasSameElementsAs(objects);
        assertThat(members(json.path("objects"), "type"))
                .hasSameElementsAs(members(json.path("objectTypes"), "name"))
                .containsOnlyOnce("model", "decision", "rule");
        assertThat(members(json.path("events"), "id"))
                .hasSize(16)
                .doesNotHaveDuplicates()
                .isEqualTo(texts(xml, "//event/@id"));
        assertThat(members(json.path("events"), "type")).hasSameElementsAs(texts(xml, "//event-type/@name"));
        assertThat(texts(xml, "//event[7]/@id")).containsExactly("main:11:a:6");
        assertThat(json.at("/events/6/attributes/0")).hasToString("{\"name\":\"ledger_index\",\"value\":\"11\"}");
        assertThat(texts(xml, "//event[7]/objects/object/@object-id"))
                .containsExactly("case:a", "model:hash", "department:amr", "task:a:check:1");
    }

    @ParameterizedTest
    @EnumSource
    void logIsBuiltAsItsStandardSaysWithCasesAndWithout(Format format) throws Exception {
        EventLogSchemaValidator.check(format, export(format, TWO));
        EventLogSchemaValidator.check(format, export(format, List.of()));
    }

    @Test
    void logThatFailedIsNotTakenForWhole() {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        EventLogExport failing = new EventLogExport("est", "hash", TEXTS, writer -> {
            IntStream.range(0, 50).forEach(i -> writer.accept(history("c" + i, "main")));
            throw new IllegalStateException("the shard has stopped");
        });

        assertThatThrownBy(() -> failing.write(Format.XES, out)).hasMessage("the shard has stopped");
        assertThat(out.toString()).contains("<trace>").doesNotContain("</log>");
    }

    private static CaseHistory history(String pseudonym, String shard) {
        List<ActivityRun> instances = List.of(
                activityInstance(
                        "decide",
                        Kind.AUTOMATIC,
                        List.of(),
                        List.of(new DecisionEvaluation("complete", "dmn", List.of("row-1")))),
                activityInstance("check", Kind.TASK, List.of("amr"), List.of()),
                activityInstance("watch", Kind.TASK, List.of("fire"), List.of()));
        List<Event> events = List.of(
                event(7, EventType.COMPLETED, 0),
                event(7, EventType.BEGUN, 1),
                event(7, EventType.BEGUN, 2),
                event(8, EventType.CLAIMED, 1),
                event(9, EventType.RELEASED, 1),
                event(10, EventType.CLAIMED, 1),
                event(11, EventType.COMPLETED, 1),
                event(11, EventType.CANCELLED, 2));
        return new CaseHistory(
                pseudonym, shard, Status.GRANTED, MONDAY, events.getLast().at(), instances, events, Set.of());
    }

    private static ActivityRun activityInstance(
            String element, Kind kind, List<String> departments, List<DecisionEvaluation> rulings) {
        Step step = new Step(element, "", kind, departments, Optional.empty());
        return new ActivityRun(step, 1, MONDAY, Duration.ZERO, Duration.ZERO, true, false, rulings);
    }

    private static Event event(long entry, EventType action, int instance) {
        return new Event(entry, MONDAY.plusSeconds(entry), action, instance);
    }

    private static byte[] export(Format format, List<CaseHistory> cases) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        new EventLogExport("est", "hash", TEXTS, cases::forEach).write(format, out);
        return out.toByteArray();
    }

    private static List<String> members(JsonNode array, String name) {
        return array.valueStream().map(item -> item.path(name).asString()).toList();
    }
}
