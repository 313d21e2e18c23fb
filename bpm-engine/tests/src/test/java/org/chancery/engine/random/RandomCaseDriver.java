package org.chancery.engine.random;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.http.HttpResponse;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.chancery.engine.OfficeFixture;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.json.JsonCodec;
import org.chancery.engine.fixtures.TestActors;
import org.junit.jupiter.api.function.Executable;
import org.operaton.bpm.engine.ManagementService;
import org.operaton.bpm.engine.ProcessEngine;
import org.operaton.bpm.engine.externaltask.ExternalTask;
import org.operaton.bpm.engine.impl.persistence.entity.TimerEntity;
import org.operaton.bpm.engine.runtime.EventSubscription;
import org.operaton.bpm.engine.runtime.Job;
import org.operaton.bpm.engine.runtime.ProcessInstance;
import org.operaton.bpm.engine.task.Task;

/** Starts one case of a model and takes random steps, as people, workers and the clock would, until it ends. */
final class RandomCaseDriver {
    private static final int MAX_STEPS = 2_000;

    private record Action(String element, Executable step) {}

    private final OfficeFixture office;
    private final ProcessEngine engine;
    private final RandomModel model;
    private final Random random;
    private final List<RandomIntervention> interventions;
    private final Map<String, Integer> taken = new HashMap<>();

    RandomCaseDriver(OfficeFixture office, RandomModel model, Random random, List<RandomIntervention> interventions) {
        this.interventions = interventions;
        this.office = office;
        this.engine = office.node.processEngine();
        this.model = model;
        this.random = random;
    }

    /** Returns the number of the ended case. */
    String run() throws Throwable {
        switch (model.start) {
            case FORM -> office.start(model.key, model.inputs.get(model.key));
            case MESSAGE -> post("/message", Map.of("messageName", "it-" + model.key + "-start"));
            case SIGNAL -> post("/signal", Map.of("name", "it-" + model.key + "-start"));
            case TIMER ->
                execute(engine.getManagementService()
                        .createJobQuery()
                        .processDefinitionKey(model.key)
                        .singleResult());
        }
        String number = engine.getRuntimeService()
                .createProcessInstanceQuery()
                .processDefinitionKey(model.key)
                .singleResult()
                .getBusinessKey();
        for (int step = 0; step < MAX_STEPS; step++) {
            for (RandomIntervention intervention : interventions) {
                intervention.beforeStep(number);
            }
            List<ProcessInstance> running = engine.getRuntimeService()
                    .createProcessInstanceQuery()
                    .processInstanceBusinessKey(number)
                    .list();
            if (running.isEmpty()) {
                return number;
            }
            List<Action> actions = running.stream()
                    .flatMap(process -> actions(process.getId()).stream())
                    .filter(action ->
                            !action.element().startsWith("opt") || taken.getOrDefault(action.element(), 0) < 2)
                    .sorted(Comparator.comparing(Action::element))
                    .toList();
            assertThat(actions).as("possible steps").isNotEmpty();
            Action action = actions.get(random.nextInt(actions.size()));
            taken.merge(action.element(), 1, Integer::sum);
            office.clock.set(office.clock.instant().plusMillis(random.nextInt(5_000)));
            action.step().execute();
        }
        throw new AssertionError("the case does not end");
    }

    private List<Action> actions(String process) {
        List<Action> actions = new ArrayList<>();
        for (Task task : engine.getTaskService()
                .createTaskQuery()
                .processInstanceId(process)
                .list()) {
            actions.add(new Action(task.getTaskDefinitionKey(), () -> complete(task)));
        }
        for (ExternalTask task : engine.getExternalTaskService()
                .createExternalTaskQuery()
                .processInstanceId(process)
                .list()) {
            actions.add(new Action(task.getActivityId(), () -> work(task)));
        }
        for (EventSubscription event : engine.getRuntimeService()
                .createEventSubscriptionQuery()
                .processInstanceId(process)
                .list()) {
            if (event.getEventType().equals("message")) {
                actions.add(new Action(
                        event.getActivityId(),
                        () -> post("/message", Map.of("messageName", event.getEventName(), "all", true))));
            } else if (event.getEventType().equals("signal")) {
                actions.add(new Action(
                        event.getActivityId(), () -> post("/signal", Map.of("name", event.getEventName()))));
            }
        }
        ManagementService management = engine.getManagementService();
        for (Job job : management.createJobQuery().processInstanceId(process).list()) {
            actions.add(new Action(
                    (job instanceof TimerEntity ? "" : "continue ")
                            + management
                                    .createJobDefinitionQuery()
                                    .jobDefinitionId(job.getJobDefinitionId())
                                    .singleResult()
                                    .getActivityId(),
                    () -> execute(job)));
        }
        return actions;
    }

    /** Does nothing while the task waits for an answer, which an intervention will give. */
    private void complete(Task task) {
        Actor actor = TestActors.FOUNDER.personId().equals(task.getAssignee()) ? TestActors.FOUNDER : TestActors.AMR_LI;
        try {
            office.node.tasks().complete(actor, task.getId(), model.inputs.get(task.getTaskDefinitionKey()));
        } catch (EngineException.NotPermitted refused) {
            assertThat(refused.code()).isIn("task.awaits-applicant", "task.awaits-approval");
        }
    }

    private void work(ExternalTask task) throws Exception {
        String path = "/external-task/" + task.getId();
        post(path + "/lock", Map.of("workerId", "w", "lockDuration", 1_000));
        if (task.getActivityId().startsWith("fallible") && random.nextBoolean()) {
            post(path + "/bpmnError", Map.of("workerId", "w", "errorCode", "no"));
        } else {
            post(
                    path + "/complete",
                    Map.of("workerId", "w", "variables", model.inputs.getOrDefault(task.getActivityId(), Map.of())));
        }
    }

    private void execute(Job job) {
        if (job.getDuedate() != null && job.getDuedate().toInstant().isAfter(office.clock.instant())) {
            office.clock.set(job.getDuedate().toInstant());
        }
        engine.getManagementService().executeJob(job.getId());
    }

    private void post(String path, Map<String, Object> body) throws Exception {
        HttpResponse<String> response = office.call("worker", "POST", path, JsonCodec.write(body));
        assertThat(response.statusCode()).as("%s %s", path, response.body()).isEqualTo(204);
    }
}
