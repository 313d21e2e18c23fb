package org.chancery.engine.random;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.regex.MatchResult;
import org.chancery.engine.OfficeFixture;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.task.StandardAction;
import org.chancery.engine.api.task.StandardActionService;
import org.chancery.engine.api.task.StandardActionService.Kind;
import org.chancery.engine.api.task.StandardActionService.Options;
import org.chancery.engine.api.task.StandardActionService.Request;
import org.chancery.engine.api.task.StandardActionService.State;
import org.chancery.engine.api.task.UserTaskService.Task;
import org.chancery.engine.fixtures.TestActors;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Takes one kind of standard action at random moments. A request stays open for a few steps, so that timers, messages
 * and migrations can overtake it.
 */
final class RandomStandardAction implements RandomIntervention {
    private static final Actor CLERK = TestActors.AMR_LI;
    private static final Actor COLLEAGUE = TestActors.AMR_WANG;
    private static final int MAX_ACTIONS = 2;
    private static final String REVIEW_TASK = """
            <userTask id='%1$s' camunda:candidateGroups='amr' camunda:formRef='review' camunda:formRefBinding='deployment'/>
            <sequenceFlow id='after_%1$s' sourceRef='%1$s' targetRef='%2$s'></sequenceFlow>""";

    private final OfficeFixture office;
    private final StandardActionService service;
    private final StandardAction action;
    private final Random random;
    private int taken;

    RandomStandardAction(OfficeFixture office, StandardAction action, Random random) {
        this.office = office;
        this.service = office.node.service(StandardActionService.class);
        this.action = action;
        this.random = random;
    }

    /** Puts two staff tasks after a random step, because few random models have any to send back between. */
    static void addReview(RandomModel model, Random random) {
        String xml = model.files.get(model.key + ".bpmn");
        List<MatchResult> flows = RandomMigration.FLOW
                .matcher(xml)
                .results()
                .filter(flow -> xml.contains("Task id='" + flow.group(2) + "'"))
                .toList();
        if (flows.isEmpty()) {
            return;
        }
        MatchResult old = flows.get(random.nextInt(flows.size()));
        StringBuilder block = new StringBuilder(old.group().replace("'" + old.group(3) + "'", "'examine'"));
        for (List<String> step : List.of(List.of("examine", "countersign"), List.of("countersign", old.group(3)))) {
            block.append(REVIEW_TASK.formatted(step.getFirst(), step.getLast()));
            model.inputs.put(step.getFirst(), Map.of());
        }
        model.files.put(model.key + ".bpmn", xml.replace(old.group(), block));
        model.files.put("review.form", "{\"id\":\"review\",\"components\":[]}");
    }

    @Override
    public String name() {
        return action.propertyValue();
    }

    @Override
    public void beforeStep(String number) {
        List<Task> tasks = office.node.tasks().inbox(CLERK, number).stream()
                .sorted(Comparator.comparing(Task::element))
                .toList();
        if (tasks.isEmpty()) {
            return;
        }
        Task task = tasks.get(random.nextInt(tasks.size()));
        if (task.assignee().isEmpty()) {
            office.node.tasks().claim(CLERK, task.id());
        }
        Options options = service.options(CLERK, task.id());
        Optional<Request> latest = options.requests().stream()
                .filter(request -> request.kind() == Kind.APPLICANT
                        ? action == StandardAction.REQUEST
                        : request.kind() != Kind.REWORK && action == StandardAction.CONSULT)
                .reduce((earlier, later) -> later);
        State state = latest.map(Request::state).orElse(State.ANSWERED);
        if (state == State.OPEN) {
            settleSometimes(number, task, latest.orElseThrow());
        } else if (state == State.REJECTED) {
            service.askColleague(CLERK, task.id(), COLLEAGUE, true, "And now?");
        } else if (taken < MAX_ACTIONS
                && options.actions().contains(action)
                && (action == StandardAction.SEND_BACK || random.nextInt(3) == 0)) {
            act(number, task, options);
            taken++;
        }
    }

    private void act(String number, Task task, Options options) {
        switch (action) {
            case REQUEST -> service.askApplicant(CLERK, task.id(), "Send the plan.");
            case CONSULT -> service.askColleague(CLERK, task.id(), COLLEAGUE, random.nextBoolean(), "Agree?");
            case MESSAGE -> service.sendMessage(random.nextBoolean() ? CLERK : TestActors.FOUNDER, number, "", "Hello");
            case SEND_BACK -> {
                List<String> steps = options.earlierSteps();
                service.sendBack(CLERK, task.id(), steps.get(random.nextInt(steps.size())), "Again");
            }
        }
    }

    private void settleSometimes(String number, Task task, Request request) {
        int choice = random.nextInt(6);
        if (choice == 0 && request.kind() != Kind.APPROVAL) {
            service.withdrawRequest(CLERK, task.id(), request.id());
        } else if (choice < 4) {
            State verdict = choice == 1 ? State.REJECTED : State.APPROVED;
            service.answer(
                    request.kind() == Kind.APPLICANT ? TestActors.FOUNDER : COLLEAGUE,
                    number,
                    request.id(),
                    request.kind() == Kind.APPROVAL ? verdict : State.ANSWERED,
                    "My answer");
        }
    }

    @Override
    public boolean hasSucceeded() {
        return taken > 0;
    }

    /** Attributes the action to someone from another office. */
    @Override
    public void forge(List<JsonNode> records) {
        records.stream()
                .filter(record -> record.path("transitions").valueStream().anyMatch(this::isOfThisAction))
                .forEach(record -> ((ObjectNode) record.get("actor"))
                        .put("key", "stranger")
                        .put("org", "tax"));
    }

    private boolean isOfThisAction(JsonNode event) {
        String type = event.path("type").asString("");
        boolean toApplicant = event.path("kind").asString("").equals(Kind.APPLICANT.name());
        return switch (action) {
            case REQUEST -> type.equals("request-opened") && toApplicant;
            case CONSULT -> type.equals("request-opened") && !toApplicant;
            case MESSAGE -> type.equals("message-posted");
            case SEND_BACK -> type.equals("sent-back");
        };
    }
}
