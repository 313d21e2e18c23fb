package org.chancery.engine.scenario;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.chancery.engine.api.task.UserTaskService;
import org.chancery.engine.api.workbench.ScenarioService.AvailableAction;
import org.chancery.engine.organisation.TaskAssignment;
import org.chancery.engine.spi.scenario.ScenarioActors;
import org.chancery.engine.spi.scenario.ScenarioValueCodec;
import org.chancery.engine.task.UserTaskPermissions;
import org.operaton.bpm.engine.externaltask.ExternalTask;
import org.operaton.bpm.engine.runtime.EventSubscription;
import org.operaton.bpm.engine.task.Task;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** Finds the actions available at the current point of a scenario, each with its form. */
record ScenarioActionFinder(ScenarioInterpreter interpreter) {

    /** Group members to try, since separation of duties may exclude some. */
    private static final int MAX_GROUP_MEMBERS = 9;

    private static final int MAX_ACTIONS = 50;

    List<AvailableAction> findAll() {
        return interpreter
                .driver()
                .findCurrentCase()
                .map(scenarioCase -> Stream.of(
                                scenarioCase.tasks().stream()
                                        .limit(MAX_ACTIONS)
                                        .flatMap(task -> taskAction(task).stream()),
                                scenarioCase.externalTasks().stream()
                                        .limit(MAX_ACTIONS)
                                        .map(this::workerAction),
                                scenarioCase.messageSubscriptions().stream()
                                        .limit(MAX_ACTIONS)
                                        .map(ScenarioActionFinder::messageAction))
                        .flatMap(actions -> actions)
                        .distinct()
                        .toList())
                .orElseGet(() -> List.of(applicationAction()));
    }

    private AvailableAction applicationAction() {
        String service = interpreter.defaultService();
        String form = interpreter.driver().startForm(service);
        Map<String, Object> defaults =
                ScenarioValueCodec.toFormValues(ScenarioDriver.parseFields(form), interpreter.defaultValues());
        return new AvailableAction(AvailableAction.Kind.APPLICATION, "", service, service, form, defaults);
    }

    /** Returns the action for the first person who may claim the task. */
    private Optional<AvailableAction> taskAction(Task task) {
        ScenarioEnvironment environment = interpreter.driver().environment();
        String group = TaskAssignment.of(
                        environment.engine().getTaskService().getIdentityLinksForTask(task.getId()), null)
                .group();
        Stream<String> persons = group.isEmpty()
                ? Stream.of(ScenarioActors.APPLICANT.organisation())
                : IntStream.rangeClosed(1, MAX_GROUP_MEMBERS).mapToObj(n -> n == 1 ? group : group + "#" + n);
        return persons.filter(actorName -> environment
                        .transactions()
                        .run(connection -> UserTaskPermissions.of(task.getId(), ScenarioActors.named(actorName))
                                .filter(UserTaskPermissions::canClaim)
                                .isPresent()))
                .findFirst()
                .map(actorName -> {
                    UserTaskService.Detail open =
                            environment.tasks().open(ScenarioActors.named(actorName), task.getId());
                    return new AvailableAction(
                            AvailableAction.Kind.TASK,
                            group.isEmpty() ? "" : actorName,
                            open.task().element(),
                            open.task().name(),
                            open.form(),
                            open.values());
                });
    }

    private AvailableAction workerAction(ExternalTask task) {
        String form = syntheticForm(new TreeSet<>(interpreter.driver().allowedResults(task)));
        return new AvailableAction(
                AvailableAction.Kind.WORK, "", task.getActivityId(), task.getActivityId(), form, Map.of());
    }

    private static AvailableAction messageAction(EventSubscription subscription) {
        String name = subscription.getEventName();
        return new AvailableAction(AvailableAction.Kind.MESSAGE, "", name, name, syntheticForm(Set.of()), Map.of());
    }

    /** Builds a form with one text field per name, for actions without a form. */
    private static String syntheticForm(Set<String> names) {
        ObjectNode form =
                JsonNodeFactory.instance.objectNode().put("type", "default").put("id", "report");
        ArrayNode fields = form.putArray("components");
        names.forEach(name ->
                fields.addObject().put("type", "textfield").put("key", name).put("label", name));
        return form.toString();
    }
}
