package org.chancery.engine;

import static java.time.Duration.ofHours;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;
import static org.chancery.engine.Moving.PATIENT;
import static org.chancery.engine.casework.BareEngine.ADMIN;
import static org.chancery.engine.casework.BareEngine.AMR_LI;
import static org.chancery.engine.casework.BareEngine.ANALYST;
import static org.chancery.engine.casework.BareEngine.FOUNDER;
import static org.chancery.engine.casework.BareEngine.TAX_ZHAO;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.chancery.engine.Actor.Role;
import org.chancery.engine.CaseHistory.Act;
import org.chancery.engine.Insights.Analysis;
import org.chancery.engine.Insights.Bottleneck;
import org.chancery.engine.Insights.Selection;
import org.chancery.engine.Insights.Variant;
import org.chancery.engine.Statistics.Period;
import org.chancery.engine.Statistics.Standing;
import org.chancery.engine.casework.BareEngine;
import org.chancery.engine.trial.InMemoryLedger;
import org.chancery.engine.trial.InMemorySides;
import org.chancery.engine.trial.KeysInMemory;
import org.chancery.engine.trial.TrialDatabase;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.operaton.bpm.engine.impl.util.ClockUtil;

/** Tests process mining on cases with known durations, in two shards. Each test uses its own period. */
@EachDatabase
class InsightsTest {

    /** A repeatable check runs in parallel with a tax task. A watch step is cancelled when both are done. */
    private static final String BPMN = """
            <definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL"
              xmlns:camunda="http://camunda.org/schema/1.0/bpmn" targetNamespace="t" id="d">
              <process id="permit" isExecutable="true">
                <extensionElements><camunda:properties><camunda:property name="jurisdiction" value="district"/>
                  </camunda:properties></extensionElements>
                <startEvent id="applied" camunda:formRef="apply" camunda:formRefBinding="deployment"/>
                <sequenceFlow id="f1" sourceRef="applied" targetRef="fork"/>
                <parallelGateway id="fork"/>
                <sequenceFlow id="f2" sourceRef="fork" targetRef="check"/>
                <sequenceFlow id="f3" sourceRef="fork" targetRef="tax"/>
                <sequenceFlow id="f4" sourceRef="fork" targetRef="watch"/>
                <userTask id="check" camunda:candidateGroups="amr" camunda:formRef="decide"
                  camunda:formRefBinding="deployment"><extensionElements><camunda:properties>
                  <camunda:property name="targetDuration" value="PT2H"/></camunda:properties></extensionElements></userTask>
                <sequenceFlow id="f5" sourceRef="check" targetRef="checked"/>
                <exclusiveGateway id="checked" default="f6"/>
                <sequenceFlow id="again" sourceRef="checked" targetRef="check">
                  <conditionExpression>${verdict == 'again'}</conditionExpression></sequenceFlow>
                <sequenceFlow id="f6" sourceRef="checked" targetRef="join"/>
                <userTask id="tax" camunda:candidateGroups="tax" camunda:formRef="decide"
                  camunda:formRefBinding="deployment"/>
                <sequenceFlow id="f7" sourceRef="tax" targetRef="join"/>
                <parallelGateway id="join"/>
                <sequenceFlow id="f8" sourceRef="join" targetRef="grant"/>
                <serviceTask id="grant" camunda:delegateExpression="${grant}"/>
                <sequenceFlow id="f9" sourceRef="grant" targetRef="done"/>
                <endEvent id="done"><terminateEventDefinition/></endEvent>
                <userTask id="watch" camunda:candidateGroups="fire" camunda:formRef="decide"
                  camunda:formRefBinding="deployment"/>
                <sequenceFlow id="f10" sourceRef="watch" targetRef="watched"/>
                <endEvent id="watched"/>
              </process>
            </definitions>""";

    private static final String WEST = "6501";
    private static final String EAST = "3101";
    private static final Permits.Time TIME = new Permits.Time();
    private static InMemoryLedger main;
    private static ShardedEngine engine;
    private static Insights insights;
    private Instant begun;

    @BeforeAll
    static void start(@TempDir Path folder) {
        main = new InMemoryLedger();
        main.sides(new InMemorySides());
        Work grant = context -> context.status(Cases.Status.GRANTED);
        ServiceBundle bundle = new ServiceBundle("permits", Permits.files(BPMN), Map.of("grant", grant));
        EngineConfig config =
                new EngineConfig("engine-1", TrialDatabase.in(folder), TIME, List.of(bundle), Map.of(), false);
        engine = ShardedEngine.start(config, main, new KeysInMemory());
        engine.shards().add(ADMIN, "east", Set.of("31"));
        PATIENT.on(() -> engine.shards().engine("east"));
        insights = engine.workbench().insights();
    }

    @AfterAll
    static void stop() {
        engine.close();
        ClockUtil.reset();
    }

    @BeforeEach
    void beginPeriod() {
        TIME.pass(Duration.ofDays(1));
        begun = TIME.instant();
    }

    @Test
    void branchesInEitherOrderAndShardAreOneVariantAndALoopIsAnother() {
        String first = file(WEST);
        complete(1, AMR_LI, first, "fine");
        complete(1, TAX_ZHAO, first, "fine");
        String second = file(EAST);
        complete(1, TAX_ZHAO, second, "fine");
        complete(4, AMR_LI, second, "fine");
        String third = file(WEST);
        complete(1, AMR_LI, third, "again");
        complete(3, AMR_LI, third, "fine");
        complete(3, TAX_ZHAO, third, "fine");
        file(WEST);

        Analysis analysis = analysis(ANALYST);
        assertThat(insights.count(ANALYST, selection())).isEqualTo(3);
        assertThat(analysis.variants())
                .extracting(Variant::cases, Variant::outcome, one -> one.flows().contains("again"), one -> hours(one))
                .containsExactly(tuple(2L, Cases.Status.GRANTED, false, 2L), tuple(1L, Cases.Status.GRANTED, true, 7L));
        assertThat(analysis.variants().getLast().steps())
                .extracting(one -> one.step().element(), one -> one.times(), one -> one.cutShort())
                .contains(tuple("check", 2, false), tuple("tax", 1, false), tuple("watch", 1, true));
        assertThat(step(analysis, "check"))
                .extracting(Bottleneck::repeats, Bottleneck::repeatTime, Bottleneck::overTarget, Bottleneck::standing)
                .containsExactly(1L, ofHours(3), 2L, Standing.SOMETIMES_OVER);
    }

    @Test
    void onlyTheBranchThatTheJoinWaitedForIsCriticalWithAllItsRounds() {
        String number = file(WEST);
        complete(2, AMR_LI, number, "again");
        complete(1, TAX_ZHAO, number, "fine");
        complete(4, AMR_LI, number, "fine");

        Analysis analysis = analysis(ANALYST);
        assertThat(analysis.wholeTime()).isEqualTo(ofHours(7));
        assertThat(analysis.bottlenecks())
                .extracting(one -> one.step().element(), Bottleneck::criticalCases, Bottleneck::criticalTime)
                .containsExactly(tuple("check", 1L, ofHours(7)), tuple("tax", 0L, Duration.ZERO));
    }

    @Test
    void aTaskWaitsWhileNobodyHoldsItAndEachEventNamesItsEntry() {
        String number = file(WEST);
        String task = engine.tasks().inbox(AMR_LI, number).getFirst().id();
        TIME.pass(ofHours(1));
        engine.tasks().claim(AMR_LI, task);
        TIME.pass(ofHours(2));
        engine.tasks().release(AMR_LI, task);
        TIME.pass(ofHours(4));
        engine.tasks().claim(AMR_LI, task);
        complete(8, AMR_LI, number, "fine");
        complete(0, TAX_ZHAO, number, "fine");

        assertThat(step(analysis(ANALYST), "check"))
                .extracting(Bottleneck::waiting, Bottleneck::working)
                .containsExactly(ofHours(5), ofHours(10));
        CaseHistory history = histories(ANALYST).getFirst();
        assertThat(history.events())
                .filteredOn(event ->
                        history.visits().get(event.visit()).step().element().equals("check"))
                .extracting(CaseHistory.Event::act)
                .containsExactly(Act.BEGUN, Act.CLAIMED, Act.RELEASED, Act.CLAIMED, Act.COMPLETED);
        assertThat(history.events())
                .allSatisfy(event -> assertThat(
                                new String(main.leaf(event.entry()).publicPart(), StandardCharsets.UTF_8))
                        .contains(
                                history.pseudonym(),
                                history.visits().get(event.visit()).step().element()));
        assertThat(history.toString()).doesNotContain(number, AMR_LI.personId(), FOUNDER.personId());
    }

    @Test
    void aSupervisorHasTheTasksOfTheirDepartmentAndAClerkNothing() {
        String number = file(EAST);
        complete(1, AMR_LI, number, "fine");
        complete(1, TAX_ZHAO, number, "fine");

        CaseHistory seen = histories(BareEngine.person("p-head", "tax", Role.SUPERVISOR, "tax"))
                .getFirst();
        assertThat(seen.visits()).extracting(visit -> visit.step().element()).containsExactly("tax");
        assertThat(seen.flows()).isEmpty();
        assertThat(histories(BareEngine.person("p-other", "bank", Role.SUPERVISOR, "bank")))
                .isEmpty();
        assertThatThrownBy(() -> analysis(TAX_ZHAO)).isInstanceOf(EngineException.NotPermitted.class);
        assertThatThrownBy(() -> insights.count(
                        ADMIN, new Selection("none", "", selection().ended())))
                .isInstanceOf(EngineException.NotPermitted.class);
    }

    @Test
    void casesThatEndInOneInstantAreAllReadUnlessTheReaderHasHadEnough() {
        for (String district : List.of(WEST, WEST, WEST, WEST, EAST)) {
            String number = file(district);
            complete(0, AMR_LI, number, "fine");
            complete(0, TAX_ZHAO, number, "fine");
        }
        assertThat(histories(ANALYST)).hasSize(5).doesNotHaveDuplicates();

        List<Long> progress = new ArrayList<>();
        Analysis part = insights.analyse(ANALYST, selection(), read -> progress.add(read) && read < 2);
        assertThat(progress).containsExactly(1L, 2L);
        assertThat(part.durations().count()).isEqualTo(2);
    }

    private static String file(String district) {
        return Moving.file(engine, FOUNDER, "permit", Map.of("district", district));
    }

    private static void complete(int afterHours, Actor clerk, String number, String verdict) {
        TIME.pass(ofHours(afterHours));
        String task = engine.tasks().inbox(clerk, number).getFirst().id();
        PATIENT.complete(engine.tasks(), clerk, task, Map.of("verdict", verdict));
    }

    private Selection selection() {
        String model = engine.models().versions().getFirst().sha256();
        return new Selection("permit", model, new Period(begun, TIME.instant().plusMillis(1)));
    }

    private Analysis analysis(Actor actor) {
        return insights.analyse(actor, selection(), read -> true);
    }

    private List<CaseHistory> histories(Actor actor) {
        List<CaseHistory> all = new ArrayList<>();
        insights.histories(actor, selection(), all::add);
        return all;
    }

    private static long hours(Variant variant) {
        return variant.durations().percentile(50).orElseThrow().toHours();
    }

    private static Bottleneck step(Analysis analysis, String element) {
        return analysis.bottlenecks().stream()
                .filter(one -> one.step().element().equals(element))
                .findFirst()
                .orElseThrow();
    }
}
