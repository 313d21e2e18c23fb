package org.chancery.engine;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static org.chancery.engine.fixtures.TestActors.ADMIN;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.EngineException.NotPermitted;
import org.chancery.ledger.Sha256;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests tasks whose assignees are drawn by lot. */
class DrawnTaskTest {

    private static final String PANEL = """
            <definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL"
              xmlns:camunda="http://camunda.org/schema/1.0/bpmn" targetNamespace="t" id="d">
              <process id="panel" isExecutable="true">
                <startEvent id="applied" APPLY/>
                <sequenceFlow id="f1" sourceRef="applied" targetRef="draw"/>
                <serviceTask id="draw" camunda:delegateExpression="${drawLot}">[lotIn=lot]</serviceTask>
                <sequenceFlow id="f2" sourceRef="draw" targetRef="fork"/>
                <parallelGateway id="fork"/>
                <sequenceFlow id="f3" sourceRef="fork" targetRef="first"/>
                <sequenceFlow id="f4" sourceRef="fork" targetRef="second"/>
                <userTask id="first" JURY>[drawnBy=lot][separateFrom=second third]</userTask>
                <userTask id="second" JURY>[drawnBy=lot]</userTask>
                <sequenceFlow id="f5" sourceRef="first" targetRef="third"/>
                <userTask id="third" JURY>[drawnBy=lot]</userTask>
                <sequenceFlow id="f6" sourceRef="second" targetRef="done"/>
                <sequenceFlow id="f7" sourceRef="third" targetRef="done"/>
                <endEvent id="done"/>
              </process>
            </definitions>""".replace("JURY", "camunda:candidateGroups=\"amr-jury\" DECIDE");

    private static final List<Actor> JURY = IntStream.range(0, 6)
            .mapToObj(i -> OrganisationFixture.staff("p-juror" + i, Set.of(Actor.Role.CLERK), "amr-jury"))
            .toList();

    private static final Actor FOREMAN =
            OrganisationFixture.staff("p-foreman", Set.of(Actor.Role.SUPERVISOR), "amr-jury");

    private static final StatisticsModels.ManualClock CLOCK = new StatisticsModels.ManualClock();

    private static OrganisationFixture fixture;

    @BeforeAll
    static void start(@TempDir Path directory) {
        fixture = new OrganisationFixture(directory, CLOCK);
        fixture.organisation.enrol(JURY);
        fixture.organisation.enrol(List.of(FOREMAN));
        Map<String, byte[]> files = new HashMap<>(OrganisationFixture.files(PANEL));
        files.computeIfPresent(
                "permits.bpmn",
                (name, bpmn) -> new String(bpmn, UTF_8)
                        .replace("</camunda:properties></extensionElements><extensionElements><camunda:properties>", "")
                        .getBytes(UTF_8));
        fixture.node.models().deploy(ADMIN, "panel", files);
    }

    @AfterAll
    static void stop() {
        try (OrganisationFixture closing = fixture) {
            closing.assertConsistentAndConformant(CLOCK);
        }
    }

    @Test
    void seatsGoToDifferentPeopleInTheOrderOfTheLot() {
        String number = fixture.submit("panel");
        List<String> order = orderOf(number);

        assertThat(List.of(holder(number, "first"), holder(number, "second")))
                .containsExactlyInAnyOrderElementsOf(order.subList(0, 2));

        fixture.complete(juror(holder(number, "first")), number, "first");
        assertThat(holder(number, "third")).isEqualTo(order.get(2));
    }

    @Test
    void eachCaseDrawsItsOwnLot() {
        assertThat(lotOf(fixture.submit("panel"))).hasSize(32).isNotEqualTo(lotOf(fixture.submit("panel")));
    }

    @Test
    void drawnPersonCannotPassTheTaskOn() {
        String number = fixture.submit("panel");
        String task = fixture.task(number, "first");
        Actor drawn = juror(holder(number, "first"));
        String friend = orderOf(number).getLast();

        assertRefusedByTheDraw(() -> fixture.tasks.release(drawn, task));
        assertRefusedByTheDraw(() -> fixture.organisation.delegate(drawn, task, friend));
    }

    @Test
    void supervisorCanPassTheTaskOnlyToTheNextInTheDrawAndOnlyEveryThreeDays() {
        String number = fixture.submit("panel");
        String task = fixture.task(number, "first");
        List<String> order = orderOf(number);
        assertRefusedByTheDraw(() -> fixture.organisation.assign(FOREMAN, task, order.get(2)));

        CLOCK.advance(Duration.ofDays(3));
        assertThat(fixture.organisation.eligibleAssignees(FOREMAN, task)).containsExactly(order.get(2));
        assertRefusedByTheDraw(() -> fixture.organisation.assign(FOREMAN, task, order.get(3)));
        assertRefusedByTheDraw(() -> fixture.tasks.release(FOREMAN, task));
        fixture.organisation.assign(FOREMAN, task, order.get(2));

        assertThat(holder(number, "first")).isEqualTo(order.get(2));
        assertRefusedByTheDraw(() -> fixture.organisation.assign(FOREMAN, task, order.get(3)));
    }

    @Test
    void administratorCanNeitherShrinkThePoolNorReplaceWhoWasDrawn() {
        JURY.forEach(juror -> fixture.organisation.assignPosition(ADMIN, juror.personId(), "", false));
        Actor disabled = JURY.getFirst();
        fixture.organisation.enrol(List.of(OrganisationFixture.staff(disabled.personId(), Set.of(), "amr-jury")));
        try {
            String number = fixture.submit("panel");
            String task = fixture.task(number, "first");
            List<String> order = orderOf(number);
            assertThat(List.of(holder(number, "first"), holder(number, "second")))
                    .containsExactlyInAnyOrderElementsOf(order.subList(0, 2));

            CLOCK.advance(Duration.ofDays(3));
            assertThat(catchThrowableOfType(
                                    NotPermitted.class, () -> fixture.organisation.assign(ADMIN, task, order.get(2)))
                            .code())
                    .isEqualTo("task.assign-others");
            fixture.organisation.assign(FOREMAN, task, order.get(2));
            assertThat(holder(number, "first")).isEqualTo(order.get(2));
        } finally {
            fixture.organisation.enrol(List.of(disabled));
            JURY.forEach(juror -> fixture.organisation.assignPosition(ADMIN, juror.personId(), "", true));
        }
    }

    private static void assertRefusedByTheDraw(ThrowingCallable action) {
        assertThat(catchThrowableOfType(NotPermitted.class, action).code()).isEqualTo("task.drawn");
    }

    private static String lotOf(String number) {
        return (String) fixture.node.processEngine().getRuntimeService().getVariable(fixture.instance(number), "lot");
    }

    private static List<String> orderOf(String number) {
        String lot = lotOf(number);
        return JURY.stream()
                .map(Actor::personId)
                .sorted(Comparator.comparing(person -> Sha256.hex(lot + ":" + person)))
                .toList();
    }

    private static String holder(String number, String element) {
        return fixture.node
                .processEngine()
                .getTaskService()
                .createTaskQuery()
                .taskId(fixture.task(number, element))
                .singleResult()
                .getAssignee();
    }

    private static Actor juror(String personId) {
        return JURY.stream()
                .filter(juror -> juror.personId().equals(personId))
                .findFirst()
                .orElseThrow();
    }
}
