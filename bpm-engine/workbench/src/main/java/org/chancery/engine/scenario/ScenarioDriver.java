package org.chancery.engine.scenario;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.account.Principal;
import org.chancery.engine.api.cases.PartyService;
import org.chancery.engine.api.document.DocumentService;
import org.chancery.engine.api.identity.ActorContext;
import org.chancery.engine.api.model.ModelService;
import org.chancery.engine.api.sla.SlaService;
import org.chancery.engine.api.task.FieldAnnotation;
import org.chancery.engine.api.task.UserTaskService;
import org.chancery.engine.deployment.DeploymentResourceCache;
import org.chancery.engine.spi.form.FormField;
import org.chancery.engine.spi.form.FormSchema;
import org.chancery.engine.spi.scenario.ScenarioActors;
import org.chancery.engine.spi.scenario.ScenarioStepException;
import org.chancery.engine.spi.scenario.ScenarioValueCodec;
import org.operaton.bpm.engine.ExternalTaskService;
import org.operaton.bpm.engine.externaltask.ExternalTask;
import org.operaton.bpm.engine.runtime.EventSubscription;

/**
 * Performs a scenario's actions through the same services as real users, and tracks the cases they start. All due jobs
 * run after each action. Not thread-safe.
 */
public final class ScenarioDriver {

    private static final long LOCK_MILLIS = 60_000;

    private final ScenarioEnvironment environment;
    private final ScenarioJobRunner jobs;
    private final ScenarioIdentities identities;
    private final List<ScenarioCase> cases = new ArrayList<>();
    private int current = -1;
    private boolean leftUnverified;

    public ScenarioDriver(ScenarioEnvironment environment) {
        this.environment = environment;
        this.jobs = new ScenarioJobRunner(environment);
        this.identities = new ScenarioIdentities(environment);
    }

    public ScenarioEnvironment environment() {
        return environment;
    }

    /** Returns the applicant of the current case. */
    public Actor applicant() {
        return findCurrentCase()
                .flatMap(ScenarioCase::findCompany)
                .map(company -> company.withSecondFactorAt(environment.clock().instant()))
                .orElseGet(identities::applicant);
    }

    /** @param name see {@link ScenarioActors#named} */
    Actor actor(String name) {
        return name.equals(Actor.PUBLIC) ? applicant() : identities.actor(name);
    }

    /** @param identifier empty to leave the applicant with an account that is not verified */
    void verifyApplicant(String identifier) {
        identities.verifyApplicant(identifier);
        leftUnverified = identifier.isEmpty();
    }

    /** Returns the case that scenario lines refer to. */
    public ScenarioCase currentCase() {
        return findCurrentCase().orElseThrow(() -> new ScenarioStepException("scenario.no-case"));
    }

    public Optional<ScenarioCase> findCurrentCase() {
        return cases.isEmpty() ? Optional.empty() : Optional.of(cases.get(current));
    }

    /** Returns false if the office has opened the current case, so that the scenario's applicant cannot see it. */
    boolean isApplicantsCase() {
        try {
            environment.cases().summary(applicant(), currentCase().number());
            return true;
        } catch (EngineException.NotFound exOfficio) {
            return false;
        }
    }

    int countCases() {
        return cases.size();
    }

    /** @param number the 1-based case number within the scenario */
    void selectCase(int number) {
        if (number < 1 || number > cases.size()) {
            throw new ScenarioStepException("scenario.no-such-case", "cases", cases.size());
        }
        current = number - 1;
    }

    /** Adds the first case that the current one has opened and that the scenario does not have yet, and selects it. */
    void selectOpenedCase() {
        jobs.runUntilIdle();
        addCase(currentCase().trail().stream()
                .filter(step -> step.transition().equals("message-delivered"))
                .map(step -> step.details().get("facts") instanceof Map<?, ?> facts ? facts.get("other-case") : null)
                .filter(number -> number != null
                        && cases.stream().noneMatch(known -> known.number().equals(number)))
                .map(Object::toString)
                .findFirst()
                .orElseThrow(() -> new ScenarioStepException("scenario.none-opened")));
    }

    /** Makes a case that the last action started the current one. */
    public void addCase(String number) {
        cases.add(new ScenarioCase(environment, number));
        current = cases.size() - 1;
    }

    /** Sets the clock. It may move backwards only before the first case is started. */
    public void setTime(Instant now) {
        if (!cases.isEmpty() && now.isBefore(environment.clock().instant())) {
            throw new ScenarioStepException(
                    "scenario.clock-back",
                    "now",
                    environment.timeFormat().format(environment.clock().instant()));
        }
        jobs.advanceTo(now);
    }

    public void submit(String service, Map<String, Object> values) {
        submit(service, values, true);
    }

    /** @param verify whether to give the applicant the identity that they enter, if the service needs one */
    void submit(String service, Map<String, Object> values, boolean verify) {
        List<FormField> fields = parseFields(startForm(service));
        Map<String, Object> sent = ScenarioValueCodec.toFormValues(fields, values);
        ModelService.Service offered = findService(service);
        boolean verifies = verify && needsIdentity(offered.definitionId());
        if (verifies) {
            identities.verifyApplicant(fields, sent);
        }
        Actor applicant = identities.chooseEligible(offered.applicants(), fields, sent);
        boolean verifiesCompany =
                verifies && Principal.findCompanyCode(applicant.personId()).isPresent();
        String key = UUID.randomUUID().toString();
        if (verifiesCompany
                && identities.isRealUserWhoActsFor(applicant)) { // the company cannot be given that user's number
            addCase(environment
                    .cases()
                    .startForPrincipal(identities.applicant(), applicant.personId(), service, sent, key));
        } else {
            if (verifiesCompany) {
                identities.verify(applicant, fields, sent);
            }
            addCase(environment.cases().start(applicant, service, sent, key));
        }
        jobs.runUntilIdle();
    }

    String startForm(String service) {
        ModelService.Service offered = findService(service);
        return environment.models().form(offered.definitionId(), offered.startForm());
    }

    private boolean needsIdentity(String definitionId) {
        return environment.models().outline(definitionId).assurance().needsIdentity()
                || !leftUnverified && environment.models().diagram(definitionId).contains("${compareIdentity}");
    }

    private ModelService.Service findService(String service) {
        List<ModelService.Service> services = environment.models().services();
        return services.stream()
                .filter(offered -> offered.key().equals(service))
                .findFirst()
                .orElseThrow(() -> new ScenarioStepException(
                        "scenario.no-service",
                        "service",
                        service,
                        "services",
                        services.stream().map(ModelService.Service::key).toList()));
    }

    /** @param actorName see {@link ScenarioActors#named} */
    public void complete(String actorName, String step, Map<String, Object> values) {
        complete(actorName, step, values, key -> true);
    }

    /** @param mustExist whether a key that the step's form lacks is an error; otherwise its value is left out */
    void complete(String actorName, String step, Map<String, Object> values, Predicate<String> mustExist) {
        Actor actor = identities.findAssignedUser(currentCase().tasks(), step).orElseGet(() -> actor(actorName));
        UserTaskService tasks = environment.tasks();
        UserTaskService.Task task = requireTask(actor, actorName, step);
        List<FormField> fields = parseFields(tasks.open(actor, task.id()).form());
        Map<String, Object> sent = ScenarioValueCodec.toFormValues(fields, values);
        sent.keySet()
                .removeIf(key -> !mustExist.test(key)
                        && fields.stream().noneMatch(field -> field.key().equals(key)));
        if (task.group().isEmpty() && needsIdentity(task.definitionId())) {
            identities.verify(actor, fields, sent);
        }
        tasks.complete(actor, task.id(), sent);
        jobs.runUntilIdle();
    }

    /** Returns the fields whose {@code warnIf} holds in an open task. */
    List<String> findWarnings(String actorName, String step) {
        Actor actor = actor(actorName);
        return environment
                .tasks()
                .open(actor, requireTask(actor, actorName, step).id())
                .annotations()
                .stream()
                .filter(FieldAnnotation::warning)
                .map(FieldAnnotation::field)
                .toList();
    }

    private UserTaskService.Task requireTask(Actor actor, String actorName, String step) {
        return environment.tasks().inbox(actor, currentCase().number()).stream()
                .filter(open -> open.element().equals(step))
                .findFirst()
                .orElseThrow(() -> currentCase().openSteps().contains(step)
                        ? new ScenarioStepException("scenario.not-assignee", "step", step, "who", actorName)
                        : notOpen(step));
    }

    /** Passes the applicant's invitation to the party, who accepts it. */
    void join(String party) {
        PartyService parties = environment.service(PartyService.class);
        Map<String, String> invitations = new TreeMap<>();
        parties.list(applicant(), currentCase().number())
                .forEach(one -> one.invitation().ifPresent(invitation -> invitations.put(one.name(), invitation)));
        if (!invitations.containsKey(party)) {
            throw new ScenarioStepException("scenario.one-of", "word", party, "words", invitations.keySet());
        }
        Actor joining = actor(ScenarioActors.PARTY + party);
        if (needsIdentity(
                environment.cases().view(applicant(), currentCase().number()).definitionId())) {
            identities.verify(joining, List.of(), Map.of());
        }
        parties.join(joining, currentCase().number(), invitations.get(party));
    }

    /** Attaches a file that holds the text after {@code %PDF-}, so that it is accepted as a PDF. */
    void attach(String actorName, String fileName, String text) {
        byte[] content = ("%PDF-" + text).getBytes(StandardCharsets.UTF_8);
        environment
                .service(DocumentService.class)
                .attach(actor(actorName), currentCase().number(), fileName, content);
    }

    /** As in the REST API, a worker may set only the variables that the model lists. */
    void completeExternalTask(String step, Map<String, Object> values) {
        ExternalTask task = findExternalTask(step);
        Set<String> allowed = allowedResults(task);
        values.keySet().stream()
                .filter(name -> !allowed.contains(name))
                .findFirst()
                .ifPresent(name -> {
                    throw new ScenarioStepException("scenario.one-of", "word", name, "words", new TreeSet<>(allowed));
                });
        report(
                task,
                (externalTasks, worker) ->
                        externalTasks.complete(task.getId(), worker, ScenarioValueCodec.toVariables(values)));
    }

    void failExternalTask(String step, String code) {
        ExternalTask task = findExternalTask(step);
        report(task, (externalTasks, worker) -> externalTasks.handleBpmnError(task.getId(), worker, code));
    }

    Set<String> allowedResults(ExternalTask task) {
        return new DeploymentResourceCache(environment.engine().getRepositoryService())
                .process(task.getProcessDefinitionId())
                .workerResults()
                .getOrDefault(task.getActivityId(), Set.of());
    }

    private ExternalTask findExternalTask(String step) {
        return currentCase().externalTasks().stream()
                .filter(task -> task.getActivityId().equals(step))
                .findFirst()
                .orElseThrow(() -> notOpen(step));
    }

    private void report(ExternalTask task, BiConsumer<ExternalTaskService, String> report) {
        Actor worker = ScenarioActors.worker(task.getTopicName());
        ExternalTaskService externalTasks = environment.engine().getExternalTaskService();
        runAs(worker, () -> externalTasks.lock(task.getId(), worker.personId(), LOCK_MILLIS));
        runAs(worker, () -> report.accept(externalTasks, worker.personId()));
        jobs.runUntilIdle();
    }

    void deliverMessage(String message, Map<String, Object> values) {
        List<EventSubscription> subscriptions = currentCase().messageSubscriptions();
        String execution = subscriptions.stream()
                .filter(waiting -> waiting.getEventName().equals(message))
                .findFirst()
                .map(EventSubscription::getExecutionId)
                .orElseThrow(() -> new ScenarioStepException(
                        "scenario.one-of",
                        "word",
                        message,
                        "words",
                        subscriptions.stream()
                                .map(EventSubscription::getEventName)
                                .toList()));
        runAs(
                ScenarioActors.worker(message),
                () -> environment
                        .engine()
                        .getRuntimeService()
                        .messageEventReceived(message, execution, ScenarioValueCodec.toVariables(values)));
        jobs.runUntilIdle();
    }

    /** Applies an action to the current case's legal clock. */
    void changeLegalClock(BiConsumer<SlaService, String> action) {
        action.accept(environment.sla(), currentCase().number());
        jobs.runUntilIdle();
    }

    void runDueJobs() {
        jobs.runUntilIdle();
    }

    private void runAs(Actor actor, Runnable action) {
        ActorContext.runAs(
                actor,
                () -> environment.transactions().run(connection -> {
                    action.run();
                    return actor;
                }));
    }

    /** Returns the failure of a line that needs this step. */
    public ScenarioStepException notOpen(String step) {
        return new ScenarioStepException(
                "scenario.not-open", "step", step, "open", currentCase().openSteps());
    }

    static List<FormField> parseFields(String form) {
        try {
            return FormSchema.parse(form).fields();
        } catch (FormSchema.MalformedException e) {
            throw new EngineException.Failed("a deployed form cannot be read", e);
        }
    }
}
