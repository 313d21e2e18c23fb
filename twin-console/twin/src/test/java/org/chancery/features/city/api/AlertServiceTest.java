package org.chancery.features.city.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;
import static org.chancery.engine.api.Actor.TWIN;
import static org.chancery.engine.fixtures.TestActors.AMR_LI;
import static org.chancery.engine.fixtures.TestActors.AUDITOR;

import java.math.BigDecimal;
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
import org.chancery.audit.conformance.ConformanceChecker;
import org.chancery.engine.EachDatabase;
import org.chancery.engine.LicenceNodeFixture;
import org.chancery.engine.StatisticsModels;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.bundle.ServiceBundle;
import org.chancery.engine.api.node.Engine;
import org.chancery.engine.api.node.EngineConfig;
import org.chancery.engine.fixtures.TestFiles;
import org.chancery.engine.fixtures.TestTimers;
import org.chancery.engine.node.EngineNode;
import org.chancery.features.alerts.AlertService;
import org.chancery.features.alerts.AlertService.Alert;
import org.chancery.features.alerts.AlertService.Breach;
import org.chancery.features.alerts.AlertService.HistoryEntry;
import org.chancery.features.alerts.AlertService.State;
import org.chancery.ledger.Sha256;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests the alert lifecycle on a gated node, then checks that the database matches the ledger and that all records are
 * conformant.
 */
@EachDatabase
class AlertServiceTest {

    private static final Actor WANG = operator("wang");
    private static final Actor ZHAO = operator("zhao");
    private static final String REASON = "Road works until the evening";
    private static final String EVIDENCE = Sha256.base64Url("evidence");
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

    private static final StatisticsModels.ManualClock TIME = new StatisticsModels.ManualClock();
    private static Engine engine;
    private static AlertService alerts;
    private static CityCaseService cityCases;

    @BeforeAll
    static void start(@TempDir Path directory) {
        LicenceNodeFixture node = new LicenceNodeFixture(directory);
        ServiceBundle jam = new ServiceBundle("jam", TestFiles.files("jam.bpmn", PROCESS), Map.of());
        engine = EngineNode.start(
                new EngineConfig("engine-1", node.databaseConfig(), TIME, List.of(jam), Map.of(), true)
                        .withTimers(TestTimers.FAST),
                node.ledger,
                node.keys);
        engine.organisation().enrol(List.of(WANG, ZHAO, AMR_LI));
        alerts = engine.service(AlertService.class);
        cityCases = engine.service(CityCaseService.class);
    }

    @AfterAll
    static void stop() {
        try (Engine closing = engine) {
            LicenceNodeFixture.assertMatchesLedger(closing);
            ConformanceChecker checker = closing.newConformanceChecker();
            for (long leaf = 0; leaf < closing.ledger().head().size(); leaf++) {
                assertThat(checker.check(leaf, closing.ledger().record(leaf))).isEmpty();
            }
            assertThat(publicRecords()).noneMatch(record -> record.contains("urn:") || record.contains("zhao"));
        }
    }

    @Test
    void eachStepRecordsItsActorAndHistoryIsImmutable() {
        String id = alerts.raise(TWIN, breach("urn:past", 3));
        Instant raised = TIME.instant();
        TIME.advance(Duration.ofSeconds(1));
        alerts.addMembers(TWIN, id, List.of("urn:west", "urn:east"));
        alerts.assign(WANG, id, "zhao", REASON);
        alerts.escalate(ZHAO, id, REASON);
        alerts.acknowledge(ZHAO, id, "");
        alerts.acknowledge(WANG, id, "");
        Instant acknowledged = TIME.instant();
        TIME.advance(Duration.ofSeconds(1));
        alerts.clear(TWIN, id, true);

        assertThat(alerts.history(AUDITOR, id))
                .extracting(HistoryEntry::transition, HistoryEntry::by, HistoryEntry::reason)
                .containsExactly(
                        tuple("alert-raised", "twin", ""),
                        tuple("alert-joined", "twin", ""),
                        tuple("alert-assigned", "wang", REASON),
                        tuple("alert-escalated", "zhao", REASON),
                        tuple("alert-acknowledged", "zhao", ""),
                        tuple("alert-cleared", "twin", ""));
        assertThat(publicRecords())
                .filteredOn(record -> record.contains("\"alert\":\"" + id))
                .hasSize(6);
        assertThat(alertAt(id, raised.minusMillis(1))).isEmpty();
        assertThat(alertAt(id, raised).orElseThrow())
                .extracting(Alert::state, Alert::priority, Alert::members, Alert::assignee)
                .containsExactly(State.RAISED, 3, List.of("urn:west"), Optional.empty());
        assertThat(alertAt(id, acknowledged).orElseThrow())
                .extracting(Alert::state, Alert::priority, Alert::members, Alert::assignee)
                .containsExactly(State.ACKNOWLEDGED, 2, List.of("urn:west", "urn:east"), Optional.of("zhao"));
        assertThat(alertAt(id, TIME.instant())).isEmpty();
        assertRejected("alert.over", () -> alerts.acknowledge(WANG, id, ""));
    }

    @Test
    void assignmentPagesTheAssigneeAndEscalationPagesAllOthers() {
        String id = alerts.raise(TWIN, breach("urn:calling", 4));
        assertThat(callouts(id)).isEmpty();
        alerts.assign(WANG, id, "zhao", "");
        alerts.acknowledge(WANG, id, "");
        assertThat(callouts(id)).containsExactly("zhao alert-assigned");
        alerts.acknowledge(ZHAO, id, REASON);
        assertThat(alerts.history(WANG, id).getLast().reason()).isEqualTo(REASON);
        alerts.assign(WANG, id, "wang", "");
        assertThat(callouts(id)).isEmpty();

        alerts.escalate(ZHAO, id, REASON);
        assertThat(alerts.get(WANG, id).state()).isEqualTo(State.RAISED);
        assertThat(callouts(id)).containsExactly("wang alert-escalated");
        alerts.silence(ZHAO, id, fromNow(Duration.ofSeconds(1)), REASON);
        assertThat(callouts(id)).isEmpty();
        TIME.advance(Duration.ofSeconds(1));
        assertThat(callouts(id)).containsExactly("wang alert-escalated");
        alerts.acknowledge(WANG, id, "");
        assertThat(callouts(id)).isEmpty();
    }

    private static List<String> callouts(String id) {
        return Stream.of(WANG, ZHAO, AUDITOR)
                .flatMap(person -> alerts.callouts(person).stream()
                        .filter(call -> call.alert().equals(id))
                        .map(call -> person.personId() + " " + call.cause().transition()))
                .toList();
    }

    @Test
    void actionsRequireTheirRole() {
        String id = alerts.raise(TWIN, breach("urn:rights", 4));
        assertRejected("alert.already-active", () -> alerts.raise(TWIN, breach("urn:rights", 4)));
        assertRejected("alert.twin-only", () -> alerts.raise(WANG, breach("urn:other", 4)));
        assertRejected("alert.twin-only", () -> alerts.addMembers(WANG, id, List.of("urn:east")));
        assertRejected("alert.twin-only", () -> alerts.clear(WANG, id, true));
        assertRejected("alert.operators-only", () -> alerts.acknowledge(AUDITOR, id, ""));
        assertRejected("alert.operators-only", () -> alerts.openCase(AUDITOR, id, REASON));
        assertRejected("city.read-not-permitted", () -> alerts.listActive(AMR_LI, Optional.empty()));
        assertInvalid("alert.no-operator", () -> alerts.assign(WANG, id, AMR_LI.personId(), ""));
        assertInvalid("deviation.reason-number", () -> alerts.assign(WANG, id, "zhao", "Call him on 13800138000"));
        assertInvalid("deviation.reason-number", () -> alerts.acknowledge(WANG, id, "Call him on 13800138000"));
        assertInvalid("deviation.reason-number", () -> alerts.escalate(WANG, id, "Call him on 13800138000"));
        assertInvalid("alert.silence-end", () -> alerts.silence(WANG, id, fromNow(Duration.ofDays(8)), REASON));
        assertThat(alerts.history(WANG, id)).hasSize(1);
    }

    @Test
    void recurringAlertJoinsItsOpenCase() {
        String first = alerts.raise(TWIN, breach("urn:again", 2));
        long taken = IntStream.range(0, 4)
                .parallel()
                .filter(attempt -> tryOpenCase(first))
                .count();
        assertThat(taken).isOne();
        String number = alerts.get(WANG, first).caseNumber().orElseThrow();
        alerts.clear(TWIN, first, false);

        String second = alerts.raise(TWIN, breach("urn:again", 2));
        alerts.openCase(TWIN, second, "");
        assertThat(alerts.get(WANG, second).caseNumber()).contains(number);
        alerts.clear(TWIN, second, true);

        List<CityCaseService.Job> jobs = cityCases.fetchAndLock(Set.of("twin-ease"), Duration.ofMinutes(1), 10);
        assertThat(jobs)
                .filteredOn(job -> job.variables().get("subject").equals("urn:again"))
                .singleElement()
                .satisfies(job -> assertThat(job.variables())
                        .containsAllEntriesOf(Map.of(
                                "alert",
                                first,
                                "evidence",
                                EVIDENCE,
                                "value",
                                new BigDecimal("61.5"),
                                "reason",
                                REASON)));
        jobs.forEach(job -> cityCases.complete(job, Map.of()));

        String third = alerts.raise(TWIN, breach("urn:again", 2));
        String record = alerts.openCase(TWIN, third, "");
        assertThat(alerts.get(WANG, third).caseNumber()).isPresent().get().isNotEqualTo(number);
        assertThat(publicRecords())
                .filteredOn(one -> one.contains("\"id\":\"" + record))
                .singleElement()
                .asString()
                .contains("alert-case-opened", EVIDENCE, "\"ease\"");
    }

    @Test
    void alertThatOutlivesItsCaseGetsAnotherWithBackoffOrOnRequest() {
        String id = alerts.raise(TWIN, breach("urn:lasting", 4));
        alerts.acknowledge(WANG, id, "");
        alerts.openCase(TWIN, id, "");
        for (int minutes : List.of(15, 30)) {
            assertThat(alerts.get(WANG, id).nextCase()).isEmpty();
            String ended = endCase(id);
            TIME.advance(Duration.ofMinutes(minutes - 1));
            assertRejected("alert.has-case", () -> alerts.openCase(TWIN, id, ""));
            TIME.advance(Duration.ofMinutes(1));
            alerts.openCase(TWIN, id, "");
            assertThat(alerts.get(WANG, id).caseNumber()).get().isNotEqualTo(ended);
        }
        endCase(id);
        alerts.openCase(WANG, id, REASON);
        endCase(id);
        alerts.clear(TWIN, id, true);
        assertRejected("alert.has-case", () -> alerts.openCase(WANG, id, REASON));
    }

    private static String endCase(String alert) {
        cityCases
                .fetchAndLock(Set.of("twin-ease"), Duration.ofMinutes(1), 10)
                .forEach(job -> cityCases.complete(job, Map.of()));
        return alerts.get(WANG, alert).caseNumber().orElseThrow();
    }

    @Test
    void unacknowledgedAlertEscalatesUnlessSilenced() throws InterruptedException {
        String seen = alerts.raise(TWIN, breach("urn:seen", 2));
        String flapping = alerts.raise(TWIN, breach("urn:silenced", 2));
        alerts.acknowledge(WANG, seen, "");
        alerts.silence(WANG, flapping, fromNow(Duration.ofHours(1)), REASON);
        alerts.clear(TWIN, flapping, true);
        String silenced = alerts.raise(TWIN, breach("urn:silenced", 2));
        String ignored = alerts.raise(TWIN, breach("urn:ignored", 2));
        assertRejected("alert.silenced", () -> alerts.openCase(TWIN, silenced, ""));

        TIME.advance(Duration.ofMinutes(15));
        LicenceNodeFixture.awaitCondition(
                "escalation", () -> alerts.get(WANG, ignored).escalations() == 1);
        assertThat(alerts.listActive(WANG, Optional.empty()).stream()
                        .filter(alert -> List.of(seen, silenced, ignored).contains(alert.id())))
                .extracting(Alert::id, Alert::priority, Alert::state)
                .containsExactly(
                        tuple(ignored, 1, State.RAISED),
                        tuple(seen, 2, State.ACKNOWLEDGED),
                        tuple(silenced, 2, State.SILENCED));
        assertThat(callouts(ignored)).containsExactly("wang alert-overdue", "zhao alert-overdue");

        TIME.advance(Duration.ofMinutes(45));
        assertThat(alerts.get(WANG, silenced).state()).isEqualTo(State.RAISED);
        alerts.openCase(TWIN, silenced, "");
    }

    @Test
    void silenceNeitherStopsTheCaseOfAMostUrgentAlertNorOutlastsIt() {
        String first = alerts.raise(TWIN, breach("urn:underpass", 1));
        alerts.silence(WANG, first, fromNow(Duration.ofDays(7)), REASON);

        alerts.openCase(TWIN, first, "");
        alerts.clear(TWIN, first, true);
        String next = alerts.raise(TWIN, breach("urn:underpass", 1));

        assertThat(alerts.get(WANG, first).caseNumber()).isPresent();
        assertThat(alerts.get(WANG, next).state()).isEqualTo(State.RAISED);
        alerts.clear(TWIN, next, true);
    }

    private static boolean tryOpenCase(String id) {
        try {
            alerts.openCase(WANG, id, REASON);
            return true;
        } catch (EngineException.AlreadyDone second) {
            return false;
        }
    }

    private static Optional<Alert> alertAt(String id, Instant moment) {
        return alerts.listActive(AUDITOR, Optional.of(moment)).stream()
                .filter(alert -> alert.id().equals(id))
                .findFirst();
    }

    private static List<String> publicRecords() {
        return LongStream.range(0, engine.ledger().head().size())
                .mapToObj(leaf -> new String(engine.ledger().record(leaf), StandardCharsets.UTF_8))
                .toList();
    }

    private static Breach breach(String subject, int priority) {
        return new Breach("congestion", subject, List.of("urn:west"), priority, 61.5, 35, EVIDENCE, "jam", subject);
    }

    private static Instant fromNow(Duration span) {
        return TIME.instant().plus(span);
    }

    private static Actor operator(String id) {
        return new Actor(id, "city", Set.of(Actor.Role.CITY_OPERATOR), Set.of("city"));
    }

    private static void assertRejected(String code, ThrowingCallable action) {
        assertThatThrownBy(action)
                .isInstanceOfSatisfying(
                        EngineException.class, e -> assertThat(e.code()).isEqualTo(code));
    }

    private static void assertInvalid(String code, ThrowingCallable action) {
        assertThatThrownBy(action)
                .isInstanceOfSatisfying(
                        EngineException.InvalidInput.class,
                        e -> assertThat(e.problems().getFirst().code()).isEqualTo(code));
    }
}
