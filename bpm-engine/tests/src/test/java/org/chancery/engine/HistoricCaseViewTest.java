package org.chancery.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.chancery.engine.fixtures.TestActors.AMR_LI;
import static org.chancery.engine.fixtures.TestActors.AUDITOR;
import static org.chancery.engine.fixtures.TestActors.FOUNDER;
import static org.chancery.engine.fixtures.TestActors.OTHER_APPLICANT;
import static org.chancery.engine.fixtures.TestActors.TAX_ZHAO;

import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.EngineException.NotFound;
import org.chancery.engine.api.bundle.ServiceBundle;
import org.chancery.engine.api.cases.CaseService.Field;
import org.chancery.engine.api.cases.CaseService.View;
import org.chancery.engine.api.node.Engine;
import org.chancery.engine.api.node.EngineConfig;
import org.chancery.engine.cases.LicenceBundles;
import org.chancery.engine.fixtures.DatabaseFixture;
import org.chancery.engine.fixtures.TestEngines;
import org.chancery.engine.fixtures.TestFiles;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that past views of a case are rebuilt from the ledger, subject to current permissions. */
@EachDatabase
class HistoricCaseViewTest {

    /**
     * Waits in parallel at a task for two users, in a compensable subprocess with a timer, for one of two events, and
     * at a gateway.
     */
    private static final String WAITING = """
            <definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL"
              xmlns:camunda="http://camunda.org/schema/1.0/bpmn" targetNamespace="t" id="d">
              <message id="m" name="amr-go"/>
              <process id="waiting" name="Waiting" isExecutable="true">
                <startEvent id="applied" camunda:formRef="apply" camunda:formRefBinding="deployment"/>
                <sequenceFlow id="f1" sourceRef="applied" targetRef="fork"/>
                <parallelGateway id="fork"/>
                <sequenceFlow id="f2" sourceRef="fork" targetRef="both"/>
                <sequenceFlow id="f3" sourceRef="fork" targetRef="part"/>
                <sequenceFlow id="f4" sourceRef="fork" targetRef="either"/>
                <sequenceFlow id="f5" sourceRef="fork" targetRef="join"/>
                <sequenceFlow id="f6" sourceRef="fork" targetRef="later"/>
                <userTask id="both" camunda:candidateGroups="amr" camunda:formRef="note" camunda:formRefBinding="deployment">
                  <multiInstanceLoopCharacteristics><loopCardinality>2</loopCardinality></multiInstanceLoopCharacteristics>
                </userTask>
                <sequenceFlow id="f7" sourceRef="both" targetRef="join"/>
                <subProcess id="part">
                  <startEvent id="in"/><sequenceFlow id="g1" sourceRef="in" targetRef="inner"/>
                  <userTask id="inner" camunda:candidateGroups="tax" camunda:formRef="note" camunda:formRefBinding="deployment"/>
                  <sequenceFlow id="g2" sourceRef="inner" targetRef="out"/><endEvent id="out"/>
                  <boundaryEvent id="clock" attachedToRef="inner" cancelActivity="false">
                    <timerEventDefinition><timeDuration>P9D</timeDuration></timerEventDefinition></boundaryEvent>
                  <sequenceFlow id="g3" sourceRef="clock" targetRef="out"/>
                  <boundaryEvent id="undone" attachedToRef="inner"><compensateEventDefinition/></boundaryEvent>
                  <userTask id="undo" isForCompensation="true" camunda:candidateGroups="tax" camunda:formRef="note" camunda:formRefBinding="deployment"/>
                  <association id="a" associationDirection="One" sourceRef="undone" targetRef="undo"/>
                </subProcess>
                <sequenceFlow id="f8" sourceRef="part" targetRef="join"/>
                <eventBasedGateway id="either"/>
                <sequenceFlow id="h1" sourceRef="either" targetRef="word"/>
                <sequenceFlow id="h2" sourceRef="either" targetRef="time"/>
                <intermediateCatchEvent id="word"><messageEventDefinition messageRef="m"/></intermediateCatchEvent>
                <intermediateCatchEvent id="time">
                  <timerEventDefinition><timeDuration>P9D</timeDuration></timerEventDefinition></intermediateCatchEvent>
                <sequenceFlow id="h3" sourceRef="word" targetRef="one"/>
                <sequenceFlow id="h4" sourceRef="time" targetRef="one"/>
                <exclusiveGateway id="one"/>
                <sequenceFlow id="h5" sourceRef="one" targetRef="join"/>
                <userTask id="later" camunda:asyncBefore="true" camunda:candidateGroups="amr" camunda:formRef="note" camunda:formRefBinding="deployment"/>
                <sequenceFlow id="f9" sourceRef="later" targetRef="join"/>
                <parallelGateway id="join"/>
                <sequenceFlow id="f10" sourceRef="join" targetRef="done"/>
                <endEvent id="done"/>
              </process>
            </definitions>""";

    private static final String APPLY = """
            {"id":"apply","components":[{"type":"textfield","key":"company","properties":{"privacy":"public"}}]}""";

    private static final String NOTE = """
            {"id":"note","components":[{"type":"number","key":"note","properties":{"privacy":"public"}}]}""";

    @TempDir
    private Path directory;

    private record Snapshot(long leaf, View view) {

        static Snapshot capture(Engine engine, String number) {
            return new Snapshot(
                    engine.cases().auditTrail(FOUNDER, number).getLast().leaf(),
                    engine.cases().view(FOUNDER, number));
        }
    }

    @Test
    void reconstructedStateMatchesWhatWasSeen() {
        LicenceNodeFixture node = new LicenceNodeFixture(directory);
        try (Engine engine = node.start()) {
            String number = LicenceNodeFixture.submit(engine, "past");
            String other = LicenceNodeFixture.submit(engine, "other");
            List<Snapshot> snapshots = new ArrayList<>(List.of(Snapshot.capture(engine, number)));
            engine.tasks()
                    .complete(AMR_LI, LicenceNodeFixture.task(engine, number), Map.of("verdict", "grant", "score", 7));
            snapshots.add(Snapshot.capture(engine, number));
            engine.tasks()
                    .complete(
                            TAX_ZHAO, engine.tasks().inbox(TAX_ZHAO).getFirst().id(), Map.of("quota", 25));
            snapshots.add(Snapshot.capture(engine, number));
            assertThat(snapshots)
                    .allSatisfy(snapshot -> assertThat(engine.cases().view(FOUNDER, number, snapshot.leaf()))
                            .isEqualTo(snapshot.view()));
            assertThat(snapshots).extracting(Snapshot::view).doesNotHaveDuplicates();

            long first = snapshots.getFirst().leaf();
            long foreign = Snapshot.capture(engine, other).leaf();
            assertThatThrownBy(() -> engine.cases().view(FOUNDER, number, foreign))
                    .isInstanceOf(NotFound.class);
            assertThatThrownBy(() -> engine.cases().view(OTHER_APPLICANT, number, first))
                    .isInstanceOf(NotFound.class);
            assertThat(citizenField(engine.cases().view(AUDITOR, number, first)).state())
                    .isEqualTo(Field.State.HIDDEN);
            assertThat(citizenField(engine.cases().view(FOUNDER, number, first)).value())
                    .isPresent();
            node.keys.eraseAll(List.of(FOUNDER.personId()));
            assertThat(citizenField(engine.cases().view(FOUNDER, number, first)).state())
                    .isEqualTo(Field.State.ERASED);
        }
    }

    private static Field citizenField(View view) {
        return view.fields().stream()
                .filter(field -> field.name().equals("citizen"))
                .findFirst()
                .orElseThrow();
    }

    @Test
    void everyKindOfWaitStateIsReconstructed() {
        ServiceBundle service = new ServiceBundle(
                "waiting", TestFiles.files("waiting.bpmn", WAITING, "apply.form", APPLY, "note.form", NOTE), Map.of());
        EngineConfig config = new EngineConfig(
                "engine-1",
                DatabaseFixture.in(directory),
                Clock.systemUTC(),
                List.of(service),
                LicenceBundles.checks(),
                false); // no job executor, so asynchronous work stays pending
        try (Engine engine = TestEngines.start(config)) {
            String number = engine.cases().start(FOUNDER, "waiting", Map.of("company", "天山乳业"), "w");
            List<Snapshot> snapshots = new ArrayList<>(List.of(Snapshot.capture(engine, number)));
            assertThat(snapshots.getFirst().view().tokens()).contains("both", "inner", "either", "join", "later");
            for (Actor clerk : List.of(AMR_LI, TAX_ZHAO, AMR_LI)) {
                engine.tasks()
                        .complete(clerk, engine.tasks().inbox(clerk).getFirst().id(), Map.of());
                snapshots.add(Snapshot.capture(engine, number));
            }
            assertThat(snapshots)
                    .allSatisfy(snapshot -> assertThat(engine.cases().view(FOUNDER, number, snapshot.leaf()))
                            .isEqualTo(snapshot.view()));
        }
    }
}
