package org.chancery.engine.cases;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.chancery.engine.EachDatabase;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.Actor.Role;
import org.chancery.engine.api.bundle.ServiceBundle;
import org.chancery.engine.api.task.UserTaskService;
import org.chancery.engine.fixtures.SharedEngine;
import org.chancery.engine.fixtures.TestActors;
import org.chancery.engine.fixtures.TestFiles;
import org.junit.jupiter.api.Test;

/** Tests that departments can complete parallel tasks concurrently without conflicts. */
@EachDatabase
class ConcurrentTaskCompletionTest {

    private static final List<String> DEPARTMENTS = List.of("tax", "seal", "bank", "hrss");

    @Test
    void branchesCompletedAtTheSameMomentAreAllRecorded() throws Exception {
        try (SharedEngine fixture = SharedEngine.borrow(
                        new ServiceBundle(
                                "demo", TestFiles.files("side.bpmn", bpmn(DEPARTMENTS), "ask.form", FORM), Map.of()),
                        Map.of());
                var clerks = Executors.newFixedThreadPool(DEPARTMENTS.size())) {
            for (int round = 0; round < 6; round++) {
                String number = fixture.cases().start(TestActors.FOUNDER, "side", Map.of(), "round " + round);
                CyclicBarrier together = new CyclicBarrier(DEPARTMENTS.size());
                List<Future<?>> all = new ArrayList<>();
                for (String department : DEPARTMENTS) {
                    Actor clerk = TestActors.person("p-" + department, department, Role.CLERK, department);
                    String task = fixture.tasks().inbox(clerk).get(0).id();
                    all.add(clerks.submit(() -> {
                        together.await();
                        fixture.tasks().complete(clerk, task, Map.of());
                        return task;
                    }));
                }
                for (Future<?> each : all) {
                    each.get();
                }
                assertThat(fixture.cases().view(TestActors.FOUNDER, number).tokens())
                        .isEmpty();
            }
        }
    }

    @Test
    void inboxCanBeOpenedWhileItsTasksAreBeingCompleted() throws Exception {
        try (SharedEngine fixture = SharedEngine.borrow(
                        new ServiceBundle(
                                "demo", TestFiles.files("side.bpmn", bpmn(List.of("tax")), "ask.form", FORM), Map.of()),
                        Map.of());
                var worker = Executors.newSingleThreadExecutor()) {
            Actor clerk = TestActors.person("p-tax", "tax", Role.CLERK, "tax");
            for (int number = 0; number < 40; number++) {
                fixture.cases().start(TestActors.FOUNDER, "side", Map.of(), "case " + number);
            }
            List<String> tasks = fixture.tasks().inbox(clerk).stream()
                    .map(UserTaskService.Task::id)
                    .toList();
            Future<?> work =
                    worker.submit(() -> tasks.forEach(task -> fixture.tasks().complete(clerk, task, Map.of())));
            while (!work.isDone()) {
                assertThat(fixture.tasks().inbox(clerk)).hasSizeLessThanOrEqualTo(tasks.size());
            }
            work.get();
            assertThat(fixture.tasks().inbox(clerk)).isEmpty();
        }
    }

    private static final String FORM = "{\"id\":\"ask\",\"components\":[]}";

    private static String bpmn(List<String> departments) {
        StringBuilder branches = new StringBuilder();
        for (String department : departments) {
            branches.append("""
                    <sequenceFlow id="to-%1$s" sourceRef="fork" targetRef="%1$s"/>
                    <userTask id="%1$s" camunda:candidateGroups="%1$s" camunda:formRef="ask"
                      camunda:formRefBinding="deployment"/>
                    <sequenceFlow id="from-%1$s" sourceRef="%1$s" targetRef="join"/>
                    """.formatted(department));
        }
        return """
                <definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL"
                  xmlns:camunda="http://camunda.org/schema/1.0/bpmn" targetNamespace="t" id="d">
                  <process id="side" isExecutable="true">
                    <startEvent id="begun" camunda:formRef="ask" camunda:formRefBinding="deployment"/>
                    <sequenceFlow id="in" sourceRef="begun" targetRef="fork"/>
                    <parallelGateway id="fork"/>
                    <sequenceFlow id="past" sourceRef="fork" targetRef="join"/>
                    %s
                    <parallelGateway id="join"/>
                    <sequenceFlow id="out" sourceRef="join" targetRef="done"/>
                    <endEvent id="done"/>
                  </process>
                </definitions>
                """.formatted(branches);
    }
}
