package org.chancery.engine;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import org.chancery.audit.conformance.ConformanceChecker;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.bundle.ServiceBundle;
import org.chancery.engine.api.bundle.ServiceTaskHandler;
import org.chancery.engine.api.cases.CaseService.Status;
import org.chancery.engine.api.node.Engine;
import org.chancery.engine.api.node.EngineConfig;
import org.chancery.engine.api.node.TimerSettings;
import org.chancery.engine.api.notification.NotificationChannel;
import org.chancery.engine.fixtures.DatabaseFixture;
import org.chancery.engine.fixtures.InMemoryLedger;
import org.chancery.engine.fixtures.InMemorySubjectKeyStore;
import org.chancery.engine.fixtures.TestActors;
import org.chancery.engine.fixtures.TestFiles;
import org.chancery.engine.fixtures.TestTimers;
import org.chancery.engine.node.EngineNode;

/**
 * A node with an adjustable clock and two services, for notification and rating tests. A permit is promised within one
 * day and due within three; the registrar grants it or requests more information. The hotline reviews bad ratings.
 */
public final class PermitFixture implements AutoCloseable {

    static final Duration DAY = Duration.ofDays(1);

    private static final String BPMN = """
            <definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL"
              xmlns:camunda="http://camunda.org/schema/1.0/bpmn"
              xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" targetNamespace="t" id="d">
             <process id="permit" name="Permit" isExecutable="true">
              <extensionElements><camunda:properties>
               <camunda:property name="publicFacts" value="verdict"/></camunda:properties></extensionElements>
              <startEvent id="applied" camunda:formRef="apply" camunda:formRefBinding="deployment"/>
              <sequenceFlow id="f1" sourceRef="applied" targetRef="promise"/>
              <serviceTask id="promise" camunda:delegateExpression="${promise}"/>
              <sequenceFlow id="f2" sourceRef="promise" targetRef="decide"/>
              <userTask id="decide" camunda:candidateGroups="amr" camunda:formRef="decide"
                camunda:formRefBinding="deployment"/>
              <sequenceFlow id="f3" sourceRef="decide" targetRef="decided"/>
              <exclusiveGateway id="decided" default="granted"/>
              <sequenceFlow id="more" sourceRef="decided" targetRef="ask"><conditionExpression
                xsi:type="tFormalExpression" language="feel">verdict = "more"</conditionExpression></sequenceFlow>
              <sequenceFlow id="granted" sourceRef="decided" targetRef="done"/>
              <serviceTask id="ask" camunda:delegateExpression="${ask}"/>
              <sequenceFlow id="f4" sourceRef="ask" targetRef="supply"/>
              <userTask id="supply" camunda:assignee="${applicant}" camunda:dueDate="${supplyDue}"
                camunda:formRef="apply" camunda:formRefBinding="deployment"/>
              <sequenceFlow id="f5" sourceRef="supply" targetRef="promise"/>
              <endEvent id="done"/>
             </process>
             <process id="evl" name="Follow-up" isExecutable="true">
              <startEvent id="rated"/>
              <sequenceFlow id="g1" sourceRef="rated" targetRef="look"/>
              <userTask id="look" camunda:candidateGroups="hotline" camunda:formRef="look"
                camunda:formRefBinding="deployment"/>
              <sequenceFlow id="g2" sourceRef="look" targetRef="looked"/>
              <endEvent id="looked"/>
             </process>
            </definitions>""";

    private static final String APPLY = """
            {"id":"apply","components":[{"type":"textfield","key":"company","properties":{"privacy":"public"}}]}""";

    private static final String DECIDE = """
            {"id":"decide","components":[{"type":"textfield","key":"verdict","properties":{"privacy":"public"}}]}""";

    private static final String LOOK = """
            {"id":"look","components":[{"type":"textarea","key":"comment","readonly":true},
             {"type":"textfield","key":"excludedAs","properties":{"privacy":"public"}}]}""";

    public final InMemoryLedger ledger = new InMemoryLedger();
    public final Engine engine;
    final InMemorySubjectKeyStore keys = new InMemorySubjectKeyStore();
    private final Path directory;
    private final List<NotificationChannel> channels;
    private final AtomicReference<Duration> clockOffset = new AtomicReference<>(Duration.ZERO);

    final Clock clock = new Clock() {
        @Override
        public Instant instant() {
            return Instant.ofEpochMilli(System.currentTimeMillis()).plus(clockOffset.get());
        }

        @Override
        public ZoneId getZone() {
            return ZoneOffset.UTC;
        }

        @Override
        public Clock withZone(ZoneId zone) {
            throw new UnsupportedOperationException("this clock speaks UTC");
        }
    };

    public PermitFixture(Path directory, NotificationChannel... channels) {
        this.directory = directory;
        this.channels = List.of(channels);
        engine = start();
    }

    /** Starts a node with an empty database, so that all its state comes from the ledger. */
    public Engine start() {
        ServiceTaskHandler promise = context -> {
            context.setDeadlines(context.now().plus(DAY), context.now().plus(DAY.multipliedBy(3)));
            context.setStatus(Status.OPEN);
        };
        ServiceTaskHandler ask = context -> {
            context.setVariable("supplyDue", context.now().plus(DAY.multipliedBy(5)));
            context.setStatus(Status.SUPPLEMENT_ASKED);
        };
        ServiceBundle bundle = new ServiceBundle(
                "permit",
                TestFiles.files("permit.bpmn", BPMN, "apply.form", APPLY, "decide.form", DECIDE, "look.form", LOOK),
                Map.of("promise", promise, "ask", ask));
        EngineConfig.Database database =
                DatabaseFixture.in(directory.resolve(UUID.randomUUID().toString()));
        return EngineNode.start(
                new EngineConfig("engine-1", database, clock, List.of(bundle), Map.of(), false)
                        .withChannels(channels)
                        .withTimers(channels.isEmpty() ? TimerSettings.DEFAULT : TestTimers.FAST),
                ledger,
                keys);
    }

    public static Actor newApplicant() {
        return new Actor("p-" + UUID.randomUUID(), "public", Set.of(Actor.Role.APPLICANT), Set.of());
    }

    /** Returns an applicant who works for a public body. */
    public static Actor newStaffApplicant() {
        return new Actor("p-" + UUID.randomUUID(), "office", Set.of(Actor.Role.APPLICANT), Set.of());
    }

    void advanceClock(Duration time) {
        clockOffset.updateAndGet(time::plus);
    }

    public String submit(Actor applicant) {
        return RelocationServiceFixture.submit(engine, applicant, "permit", Map.of("company", "天山乳业"));
    }

    public void complete(Actor actor, String number, Map<String, Object> values) {
        String task = engine.tasks().inbox(actor, number).getFirst().id();
        RelocationServiceFixture.RETRY.complete(engine.tasks(), actor, task, values);
    }

    public String submitAndGrant(Actor applicant) {
        String number = submit(applicant);
        complete(TestActors.AMR_LI, number, Map.of("verdict", "grant"));
        return number;
    }

    /** Returns the records as a third party sees them. */
    public String publicRecords() {
        return ledger.leaves(0, ledger.head().size()).stream()
                .map(leaf -> new String(ledger.record(leaf), StandardCharsets.UTF_8))
                .collect(Collectors.joining("\n"));
    }

    /** Asserts that the database matches the ledger (I3) and that every record is checked and conformant (I5). */
    public void assertConsistent() {
        LicenceNodeFixture.assertMatchesLedger(engine);
        ConformanceChecker checker = engine.newConformanceChecker();
        for (long leaf = 0; leaf < ledger.head().size(); leaf++) {
            assertThat(checker.check(leaf, ledger.record(leaf))).isEmpty();
        }
    }

    @Override
    public void close() {
        engine.close();
    }
}
