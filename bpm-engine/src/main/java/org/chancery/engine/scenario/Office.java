package org.chancery.engine.scenario;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.BiConsumer;
import org.chancery.engine.Actor;
import org.chancery.engine.ControlRoom;
import org.chancery.engine.Deadlines;
import org.chancery.engine.EngineException;
import org.chancery.engine.Models;
import org.chancery.engine.Ratings;
import org.chancery.engine.Tasks;
import org.chancery.engine.form.FormField;
import org.chancery.engine.form.FormSchema;
import org.chancery.engine.identity.Acting;
import org.chancery.engine.model.DeployedFiles;
import org.operaton.bpm.engine.ExternalTaskService;
import org.operaton.bpm.engine.externaltask.ExternalTask;
import org.operaton.bpm.engine.runtime.EventSubscription;

/**
 * Performs a scenario's actions through the same services as real users, and tracks the cases they start. All due jobs
 * run after each action. Not thread-safe.
 */
public final class Office {

    private static final long LOCK_MILLIS = 60_000;

    private final Premises premises;
    private final Jobs jobs;
    private final List<PlayedCase> cases = new ArrayList<>();
    private int current = -1;

    public Office(Premises premises) {
        this.premises = premises;
        this.jobs = new Jobs(premises);
    }

    Premises premises() {
        return premises;
    }

    /** Returns the case that scenario lines refer to. */
    public PlayedCase current() {
        return filed().orElseThrow(() -> new Unmet("scenario.no-case"));
    }

    public Optional<PlayedCase> filed() {
        return cases.isEmpty() ? Optional.empty() : Optional.of(cases.get(current));
    }

    /** @param number the 1-based case number within the scenario */
    void turnTo(int number) {
        if (number < 1 || number > cases.size()) {
            throw new Unmet("scenario.no-such-case", "cases", cases.size());
        }
        current = number - 1;
    }

    private void opened(String number) {
        cases.add(new PlayedCase(premises, number));
        current = cases.size() - 1;
    }

    /** Sets the clock. It may move backwards only before the first case is started. */
    public void clock(Instant now) {
        if (!cases.isEmpty() && now.isBefore(premises.clock().instant())) {
            throw new Unmet(
                    "scenario.clock-back",
                    "now",
                    premises.moments().write(premises.clock().instant()));
        }
        jobs.passTo(now);
    }

    public void file(String service, Map<String, Object> values) {
        Map<String, Object> sent = Values.forForm(fields(startForm(service)), values);
        opened(premises.cases()
                .start(Cast.APPLICANT, service, sent, UUID.randomUUID().toString()));
        jobs.settle();
    }

    /** Starts a case without an applicant. */
    void open(String service, Map<String, Object> facts) {
        String key = UUID.randomUUID().toString();
        premises.dispatch().open(ControlRoom.TWIN, service, Values.asVariables(facts), key);
        opened(premises.dispatch().caseOf(ControlRoom.TWIN, key).orElseThrow());
        jobs.settle();
    }

    String startForm(String service) {
        List<Models.Service> services = premises.models().services();
        return services.stream()
                .filter(offered -> offered.key().equals(service))
                .findFirst()
                .map(offered -> premises.models().form(offered.definitionId(), offered.startForm()))
                .orElseThrow(() -> new Unmet(
                        "scenario.no-service",
                        "service",
                        service,
                        "services",
                        services.stream().map(Models.Service::key).toList()));
    }

    /** @param who see {@link Cast#named} */
    public void complete(String who, String step, Map<String, Object> values) {
        Actor actor = Cast.named(who);
        Tasks tasks = premises.tasks();
        Tasks.Task task = tasks.inbox(actor, current().number()).stream()
                .filter(open -> open.element().equals(step))
                .findFirst()
                .orElseThrow(() -> current().open().contains(step)
                        ? new Unmet("scenario.not-theirs", "step", step, "who", who)
                        : notOpen(step));
        tasks.complete(
                actor,
                task.id(),
                Values.forForm(fields(tasks.open(actor, task.id()).form()), values));
        jobs.settle();
    }

    /** As in the REST API, a worker may set only the variables that the model lists. */
    void work(String step, Map<String, Object> values) {
        ExternalTask task = workAt(step);
        Set<String> listed = results(task);
        values.keySet().stream()
                .filter(name -> !listed.contains(name))
                .findFirst()
                .ifPresent(name -> {
                    throw new Unmet("scenario.one-of", "word", name, "words", new TreeSet<>(listed));
                });
        report(task, (work, worker) -> work.complete(task.getId(), worker, Values.asVariables(values)));
    }

    void failWork(String step, String code) {
        ExternalTask task = workAt(step);
        report(task, (work, worker) -> work.handleBpmnError(task.getId(), worker, code));
    }

    Set<String> results(ExternalTask task) {
        return new DeployedFiles(premises.engine().getRepositoryService())
                .process(task.getProcessDefinitionId())
                .workerResults()
                .getOrDefault(task.getActivityId(), Set.of());
    }

    private ExternalTask workAt(String step) {
        return current().work().stream()
                .filter(task -> task.getActivityId().equals(step))
                .findFirst()
                .orElseThrow(() -> notOpen(step));
    }

    private void report(ExternalTask task, BiConsumer<ExternalTaskService, String> report) {
        Actor worker = Cast.worker(task.getTopicName());
        ExternalTaskService work = premises.engine().getExternalTaskService();
        as(worker, () -> work.lock(task.getId(), worker.personId(), LOCK_MILLIS));
        as(worker, () -> report.accept(work, worker.personId()));
        jobs.settle();
    }

    void deliver(String message, Map<String, Object> values) {
        List<EventSubscription> awaited = current().awaited();
        String execution = awaited.stream()
                .filter(waiting -> waiting.getEventName().equals(message))
                .findFirst()
                .map(EventSubscription::getExecutionId)
                .orElseThrow(() -> new Unmet(
                        "scenario.one-of",
                        "word",
                        message,
                        "words",
                        awaited.stream().map(EventSubscription::getEventName).toList()));
        as(
                Cast.worker(message),
                () -> premises.engine()
                        .getRuntimeService()
                        .messageEventReceived(message, execution, Values.asVariables(values)));
        jobs.settle();
    }

    /** Applies an action to the current case's legal clock. */
    void time(BiConsumer<Deadlines, String> act) {
        act.accept(premises.workplace().deadlines(), current().number());
        jobs.settle();
    }

    /** Rates the current case and selects the follow-up case, if one is started. */
    public void rate(Ratings.Grade grade, String comment, String phone) {
        premises.workplace().ratings().rate(Cast.APPLICANT, current().number(), grade, comment, phone);
        current().rating().flatMap(Ratings.Rating::followUp).ifPresent(this::opened);
        jobs.settle();
    }

    private void as(Actor actor, Runnable act) {
        Acting.as(
                actor,
                () -> premises.transactions().run(connection -> {
                    act.run();
                    return actor;
                }));
    }

    private Unmet notOpen(String step) {
        return new Unmet("scenario.not-open", "step", step, "open", current().open());
    }

    static List<FormField> fields(String form) {
        try {
            return FormSchema.parse(form).fields();
        } catch (FormSchema.Malformed e) {
            throw new EngineException.Failed("a deployed form cannot be read", e);
        }
    }
}
