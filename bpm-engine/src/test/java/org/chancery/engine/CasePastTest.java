package org.chancery.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.chancery.engine.casework.BareEngine.AMR_LI;
import static org.chancery.engine.casework.BareEngine.AUDITOR;
import static org.chancery.engine.casework.BareEngine.FOUNDER;
import static org.chancery.engine.casework.BareEngine.STRANGER;
import static org.chancery.engine.casework.BareEngine.TAX_ZHAO;

import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.chancery.engine.Cases.Field;
import org.chancery.engine.Cases.View;
import org.chancery.engine.EngineException.NotFound;
import org.chancery.engine.casework.BareEngine;
import org.chancery.engine.casework.LicenceParts;
import org.chancery.engine.trial.InMemoryLedger;
import org.chancery.engine.trial.KeysInMemory;
import org.chancery.engine.trial.TrialDatabase;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that past views of a case are rebuilt from the ledger, subject to current permissions. */
@EachDatabase
class CasePastTest {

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
    private Path folder;

    private record Moment(long leaf, View view) {

        static Moment now(Engine engine, String number) {
            return new Moment(
                    engine.cases().trail(FOUNDER, number).getLast().leaf(),
                    engine.cases().view(FOUNDER, number));
        }
    }

    @Test
    void whatWasSeenIsTold() {
        LicenceNode node = new LicenceNode(folder);
        try (Engine engine = node.start()) {
            String number = LicenceNode.apply(engine, "past");
            String other = LicenceNode.apply(engine, "other");
            List<Moment> moments = new ArrayList<>(List.of(Moment.now(engine, number)));
            engine.tasks().complete(AMR_LI, LicenceNode.task(engine, number), Map.of("verdict", "grant", "score", 7));
            moments.add(Moment.now(engine, number));
            engine.tasks()
                    .complete(
                            TAX_ZHAO, engine.tasks().inbox(TAX_ZHAO).getFirst().id(), Map.of("quota", 25));
            moments.add(Moment.now(engine, number));
            assertThat(moments)
                    .allSatisfy(moment -> assertThat(engine.cases().view(FOUNDER, number, moment.leaf()))
                            .isEqualTo(moment.view()));
            assertThat(moments).extracting(Moment::view).doesNotHaveDuplicates();

            long first = moments.getFirst().leaf();
            long foreign = Moment.now(engine, other).leaf();
            assertThatThrownBy(() -> engine.cases().view(FOUNDER, number, foreign))
                    .isInstanceOf(NotFound.class);
            assertThatThrownBy(() -> engine.cases().view(STRANGER, number, first))
                    .isInstanceOf(NotFound.class);
            assertThat(citizen(engine.cases().view(AUDITOR, number, first)).state())
                    .isEqualTo(Field.State.HIDDEN);
            assertThat(citizen(engine.cases().view(FOUNDER, number, first)).value())
                    .isPresent();
            node.keys.eraseAll(List.of(FOUNDER.personId()));
            assertThat(citizen(engine.cases().view(FOUNDER, number, first)).state())
                    .isEqualTo(Field.State.ERASED);
        }
    }

    private static Field citizen(View view) {
        return view.fields().stream()
                .filter(field -> field.name().equals("citizen"))
                .findFirst()
                .orElseThrow();
    }

    @Test
    void everyWayOfWaitingIsFoundInTheRecords() {
        ServiceBundle service = new ServiceBundle(
                "waiting", BareEngine.files("waiting.bpmn", WAITING, "apply.form", APPLY, "note.form", NOTE), Map.of());
        EngineConfig config = new EngineConfig(
                "engine-1",
                TrialDatabase.in(folder),
                Clock.systemUTC(),
                List.of(service),
                LicenceParts.checks(),
                false); // no job executor, so asynchronous work stays pending
        try (Engine engine = EngineNode.start(config, new InMemoryLedger(), new KeysInMemory())) {
            String number = engine.cases().start(FOUNDER, "waiting", Map.of("company", "天山乳业"), "w");
            List<Moment> moments = new ArrayList<>(List.of(Moment.now(engine, number)));
            assertThat(moments.getFirst().view().tokens()).contains("both", "inner", "either", "join", "later");
            for (Actor clerk : List.of(AMR_LI, TAX_ZHAO, AMR_LI)) {
                engine.tasks()
                        .complete(clerk, engine.tasks().inbox(clerk).getFirst().id(), Map.of());
                moments.add(Moment.now(engine, number));
            }
            assertThat(moments)
                    .allSatisfy(moment -> assertThat(engine.cases().view(FOUNDER, number, moment.leaf()))
                            .isEqualTo(moment.view()));
        }
    }
}
