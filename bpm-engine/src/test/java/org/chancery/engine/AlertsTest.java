package org.chancery.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;
import static org.chancery.engine.ControlRoom.TWIN;
import static org.chancery.engine.casework.BareEngine.AMR_LI;
import static org.chancery.engine.casework.BareEngine.AUDITOR;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.chancery.engine.Alerts.Alert;
import org.chancery.engine.Alerts.Breach;
import org.chancery.engine.Alerts.State;
import org.chancery.engine.Alerts.Step;
import org.chancery.engine.casework.BareEngine;
import org.chancery.engine.trial.TestTimers;
import org.chancery.ledger.Judge;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests the alert lifecycle on a gated node, then checks that the database matches the ledger and that all records are
 * conformant.
 */
@EachDatabase
class AlertsTest {

    private static final Actor WANG = operator("wang");
    private static final Actor ZHAO = operator("zhao");
    private static final String WHY = "Road works until the evening";
    private static final String EVIDENCE = TextHash.of("evidence");
    private static final String PROCESS = """
            <definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL" targetNamespace="test"
                xmlns:camunda="http://camunda.org/schema/1.0/bpmn">
              <process id="jam" name="Jam" isExecutable="true" camunda:historyTimeToLive="P3650D">
                <extensionElements><camunda:properties>
                  <camunda:property name="exOfficio" value="true"/>
                </camunda:properties></extensionElements>
                <startEvent id="start"/>
                <sequenceFlow id="a" sourceRef="start" targetRef="ease"/>
                <serviceTask id="ease" name="Ease" camunda:type="external" camunda:topic="twin-ease"/>
                <sequenceFlow id="b" sourceRef="ease" targetRef="end"/>
                <endEvent id="end"/>
              </process>
            </definitions>""";

    private static final Permits.Time TIME = new Permits.Time();
    private static Engine engine;
    private static Alerts alerts;
    private static Dispatch dispatch;

    @BeforeAll
    static void start(@TempDir Path folder) {
        LicenceNode node = new LicenceNode(folder);
        ServiceBundle jam = new ServiceBundle("jam", BareEngine.files("jam.bpmn", PROCESS), Map.of());
        engine = EngineNode.start(
                new EngineConfig("engine-1", node.where(), TIME, List.of(jam), Map.of(), true)
                        .withTimers(TestTimers.FAST),
                node.ledger,
                node.keys);
        engine.workplace().duties().enrol(List.of(WANG, ZHAO, AMR_LI));
        alerts = engine.controlRoom().alerts();
        dispatch = engine.controlRoom().dispatch();
    }

    @AfterAll
    static void stop() {
        try (Engine closing = engine) {
            LicenceNode.agrees(closing);
            Judge judge = closing.judge();
            for (long leaf = 0; leaf < closing.ledger().head().size(); leaf++) {
                assertThat(judge.judge(leaf, closing.ledger().leaf(leaf).publicPart()))
                        .isEmpty();
            }
            assertThat(told()).noneMatch(record -> record.contains("urn:") || record.contains("zhao"));
        }
    }

    @Test
    void eachStepNamesWhoTookItAndThePastStaysAsItWas() {
        String id = alerts.raise(TWIN, breach("urn:past", 3));
        Instant raised = TIME.instant();
        TIME.pass(Duration.ofSeconds(1));
        alerts.join(TWIN, id, List.of("urn:west", "urn:east"));
        alerts.assign(WANG, id, "zhao", WHY);
        alerts.escalate(ZHAO, id, WHY);
        alerts.acknowledge(ZHAO, id, "");
        alerts.acknowledge(WANG, id, "");
        Instant answered = TIME.instant();
        TIME.pass(Duration.ofSeconds(1));
        alerts.clear(TWIN, id, true);

        assertThat(alerts.steps(AUDITOR, id))
                .extracting(Step::what, Step::by, Step::reason)
                .containsExactly(
                        tuple("alert-raised", "twin", ""),
                        tuple("alert-joined", "twin", ""),
                        tuple("alert-assigned", "wang", WHY),
                        tuple("alert-escalated", "zhao", WHY),
                        tuple("alert-acknowledged", "zhao", ""),
                        tuple("alert-cleared", "twin", ""));
        assertThat(told())
                .filteredOn(record -> record.contains("\"alert\":\"" + id))
                .hasSize(6);
        assertThat(at(id, raised.minusMillis(1))).isEmpty();
        assertThat(at(id, raised).orElseThrow())
                .extracting(Alert::state, Alert::priority, Alert::members, Alert::assignee)
                .containsExactly(State.RAISED, 3, List.of("urn:west"), Optional.empty());
        assertThat(at(id, answered).orElseThrow())
                .extracting(Alert::state, Alert::priority, Alert::members, Alert::assignee)
                .containsExactly(State.ACKNOWLEDGED, 2, List.of("urn:west", "urn:east"), Optional.of("zhao"));
        assertThat(at(id, TIME.instant())).isEmpty();
        refused("alert.over", () -> alerts.acknowledge(WANG, id, ""));
    }

    @Test
    void anAssignmentCallsItsAssigneeAndAnEscalationAllOthers_untilTheyAnswer() {
        String id = alerts.raise(TWIN, breach("urn:calling", 4));
        assertThat(called(id)).isEmpty();
        alerts.assign(WANG, id, "zhao", "");
        alerts.acknowledge(WANG, id, "");
        assertThat(called(id)).containsExactly("zhao alert-assigned");
        alerts.acknowledge(ZHAO, id, WHY);
        assertThat(alerts.steps(WANG, id).getLast().reason()).isEqualTo(WHY);
        alerts.assign(WANG, id, "wang", "");
        assertThat(called(id)).isEmpty();

        alerts.escalate(ZHAO, id, WHY);
        assertThat(alerts.alert(WANG, id).state()).isEqualTo(State.RAISED);
        assertThat(called(id)).containsExactly("wang alert-escalated");
        alerts.silence(ZHAO, id, in(Duration.ofSeconds(1)), WHY);
        assertThat(called(id)).isEmpty();
        TIME.pass(Duration.ofSeconds(1));
        assertThat(called(id)).containsExactly("wang alert-escalated");
        alerts.acknowledge(WANG, id, "");
        assertThat(called(id)).isEmpty();
    }

    private static List<String> called(String id) {
        return Stream.of(WANG, ZHAO, AUDITOR)
                .flatMap(person -> alerts.calls(person).stream()
                        .filter(call -> call.alert().equals(id))
                        .map(call -> person.personId() + " " + call.why().what()))
                .toList();
    }

    @Test
    void nobodyDoesWhatIsNotTheirs() {
        String id = alerts.raise(TWIN, breach("urn:rights", 4));
        refused("alert.standing", () -> alerts.raise(TWIN, breach("urn:rights", 4)));
        refused("alert.twin-only", () -> alerts.raise(WANG, breach("urn:other", 4)));
        refused("alert.twin-only", () -> alerts.join(WANG, id, List.of("urn:east")));
        refused("alert.twin-only", () -> alerts.clear(WANG, id, true));
        refused("alert.operators-only", () -> alerts.acknowledge(AUDITOR, id, ""));
        refused("alert.operators-only", () -> alerts.openCase(AUDITOR, id, WHY));
        refused("city.watchers-only", () -> alerts.standing(AMR_LI, Optional.empty()));
        invalid("alert.no-operator", () -> alerts.assign(WANG, id, AMR_LI.personId(), ""));
        invalid("deviation.ground-number", () -> alerts.assign(WANG, id, "zhao", "Call him on 13800138000"));
        invalid("deviation.ground-number", () -> alerts.acknowledge(WANG, id, "Call him on 13800138000"));
        invalid("deviation.ground-number", () -> alerts.escalate(WANG, id, "Call him on 13800138000"));
        invalid("alert.silence-end", () -> alerts.silence(WANG, id, in(Duration.ofDays(8)), WHY));
        assertThat(alerts.steps(WANG, id)).hasSize(1);
    }

    @Test
    void anAlertHasOneCaseAndJoinsItWhenItComesAgainWhileThatIsOpen() {
        String first = alerts.raise(TWIN, breach("urn:again", 2));
        long taken =
                IntStream.range(0, 4).parallel().filter(attempt -> opens(first)).count();
        assertThat(taken).isOne();
        String number = alerts.alert(WANG, first).caseNumber().orElseThrow();
        alerts.clear(TWIN, first, false);

        String second = alerts.raise(TWIN, breach("urn:again", 2));
        alerts.openCase(TWIN, second, "");
        assertThat(alerts.alert(WANG, second).caseNumber()).contains(number);
        alerts.clear(TWIN, second, true);

        List<Dispatch.Job> jobs = dispatch.take(Set.of("twin-ease"), Duration.ofMinutes(1), 10);
        assertThat(jobs)
                .filteredOn(job -> job.variables().get("subject").equals("urn:again"))
                .singleElement()
                .satisfies(job -> assertThat(job.variables())
                        .containsAllEntriesOf(
                                Map.of("alert", first, "evidence", EVIDENCE, "value", 61.5, "reason", WHY)));
        jobs.forEach(job -> dispatch.finish(job, Map.of()));

        String third = alerts.raise(TWIN, breach("urn:again", 2));
        String record = alerts.openCase(TWIN, third, "");
        assertThat(alerts.alert(WANG, third).caseNumber()).isPresent().get().isNotEqualTo(number);
        assertThat(told())
                .filteredOn(one -> one.contains("\"id\":\"" + record))
                .singleElement()
                .asString()
                .contains("alert-case-opened", EVIDENCE, "\"ease\"");
    }

    @Test
    void anAlertThatOutlivesItsCaseGetsAnother_fromTheTwinEverLater_fromAnOperatorAtOnce() {
        String id = alerts.raise(TWIN, breach("urn:lasting", 4));
        alerts.acknowledge(WANG, id, "");
        alerts.openCase(TWIN, id, "");
        for (int minutes : List.of(15, 30)) {
            assertThat(alerts.alert(WANG, id).nextCase()).isEmpty();
            String ended = endCase(id);
            TIME.pass(Duration.ofMinutes(minutes - 1));
            refused("alert.has-case", () -> alerts.openCase(TWIN, id, ""));
            TIME.pass(Duration.ofMinutes(1));
            alerts.openCase(TWIN, id, "");
            assertThat(alerts.alert(WANG, id).caseNumber()).get().isNotEqualTo(ended);
        }
        endCase(id);
        alerts.openCase(WANG, id, WHY);
        endCase(id);
        alerts.clear(TWIN, id, true);
        refused("alert.has-case", () -> alerts.openCase(WANG, id, WHY));
    }

    private static String endCase(String alert) {
        dispatch.take(Set.of("twin-ease"), Duration.ofMinutes(1), 10).forEach(job -> dispatch.finish(job, Map.of()));
        return alerts.alert(WANG, alert).caseNumber().orElseThrow();
    }

    @Test
    void timeEscalatesWhatNobodyHasAcknowledgedOrSilenced() throws InterruptedException {
        String seen = alerts.raise(TWIN, breach("urn:seen", 2));
        String flapping = alerts.raise(TWIN, breach("urn:silenced", 2));
        alerts.acknowledge(WANG, seen, "");
        alerts.silence(WANG, flapping, in(Duration.ofHours(1)), WHY);
        alerts.clear(TWIN, flapping, true);
        String silenced = alerts.raise(TWIN, breach("urn:silenced", 2));
        String ignored = alerts.raise(TWIN, breach("urn:ignored", 2));
        refused("alert.silenced", () -> alerts.openCase(TWIN, silenced, ""));

        TIME.pass(Duration.ofMinutes(15));
        LicenceNode.until("escalation", () -> alerts.alert(WANG, ignored).escalations() == 1);
        assertThat(alerts.standing(WANG, Optional.empty()).stream()
                        .filter(alert -> List.of(seen, silenced, ignored).contains(alert.id())))
                .extracting(Alert::id, Alert::priority, Alert::state)
                .containsExactly(
                        tuple(ignored, 1, State.RAISED),
                        tuple(seen, 2, State.ACKNOWLEDGED),
                        tuple(silenced, 2, State.SILENCED));
        assertThat(called(ignored)).containsExactly("wang alert-overdue", "zhao alert-overdue");

        TIME.pass(Duration.ofMinutes(45));
        assertThat(alerts.alert(WANG, silenced).state()).isEqualTo(State.RAISED);
        alerts.openCase(TWIN, silenced, "");
    }

    private static boolean opens(String id) {
        try {
            alerts.openCase(WANG, id, WHY);
            return true;
        } catch (EngineException.AlreadyDone second) {
            return false;
        }
    }

    private static Optional<Alert> at(String id, Instant moment) {
        return alerts.standing(AUDITOR, Optional.of(moment)).stream()
                .filter(alert -> alert.id().equals(id))
                .findFirst();
    }

    private static List<String> told() {
        return LongStream.range(0, engine.ledger().head().size())
                .mapToObj(leaf -> new String(engine.ledger().leaf(leaf).publicPart(), StandardCharsets.UTF_8))
                .toList();
    }

    private static Breach breach(String subject, int priority) {
        return new Breach("congestion", subject, List.of("urn:west"), priority, 61.5, 35, EVIDENCE, "jam", subject);
    }

    private static Instant in(Duration span) {
        return TIME.instant().plus(span);
    }

    private static Actor operator(String id) {
        return new Actor(id, "city", Set.of(Actor.Role.CITY_OPERATOR), Set.of("city"));
    }

    private static void refused(String code, ThrowingCallable act) {
        assertThatThrownBy(act)
                .isInstanceOfSatisfying(
                        EngineException.class, e -> assertThat(e.code()).isEqualTo(code));
    }

    private static void invalid(String code, ThrowingCallable act) {
        assertThatThrownBy(act)
                .isInstanceOfSatisfying(
                        EngineException.InvalidInput.class,
                        e -> assertThat(e.problems().getFirst().code()).isEqualTo(code));
    }
}
