package org.chancery.engine.task;

import java.sql.Connection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.chancery.engine.account.AssurancePolicy;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.EngineException.AlreadyDone;
import org.chancery.engine.api.EngineException.InvalidInput;
import org.chancery.engine.api.EngineException.InvalidInput.Problem;
import org.chancery.engine.api.EngineException.NotFound;
import org.chancery.engine.api.EngineException.NotPermitted;
import org.chancery.engine.api.account.AssuranceRequirement;
import org.chancery.engine.api.task.UserTaskService;
import org.chancery.engine.api.value.CaseValues;
import org.chancery.engine.deployment.DefaultModelService;
import org.chancery.engine.disclosure.FieldFilter;
import org.chancery.engine.organisation.TaskAssignment;
import org.chancery.engine.persistence.CaseHistoryService;
import org.chancery.engine.persistence.CaseHistoryService.EndedTask;
import org.chancery.engine.persistence.CaseRepository;
import org.chancery.engine.persistence.FormSubmission;
import org.chancery.engine.persistence.PersonalFieldRepository;
import org.chancery.engine.persistence.SubmittedPersonalData;
import org.chancery.engine.scripting.ExpressionScope;
import org.chancery.engine.scripting.PersonalValueStore;
import org.chancery.engine.spi.cases.CaseEntity;
import org.chancery.engine.spi.cases.CaseEventRecorder;
import org.chancery.engine.spi.cases.CaseSubjectIds;
import org.chancery.engine.spi.cases.WorkScope;
import org.chancery.engine.spi.disclosure.DataRequest.Channel;
import org.chancery.engine.spi.disclosure.DisclosureGate;
import org.chancery.engine.spi.form.FormField;
import org.chancery.engine.spi.form.FormInputValidator;
import org.chancery.engine.spi.form.FormSchema;
import org.chancery.engine.spi.form.LongTextSplitter;
import org.chancery.engine.spi.privacy.CaseKeyProvider;
import org.chancery.engine.spi.privacy.PersonalValue;
import org.chancery.engine.spi.sql.TransactionRunner;
import org.chancery.ledger.SubjectKeyStore;
import org.operaton.bpm.engine.ProcessEngine;
import org.operaton.bpm.engine.impl.context.Context;
import org.operaton.bpm.engine.impl.persistence.entity.ExecutionEntity;
import org.operaton.bpm.engine.impl.persistence.entity.TaskEntity;

/**
 * Lists, claims and completes user tasks. The {@link UserTaskGuard} enforces permissions; this class only checks them
 * early.
 */
public final class DefaultUserTaskService implements UserTaskService {

    private final TransactionRunner transactions;
    private final ProcessEngine engine;
    private final DefaultModelService models;
    private final SubjectKeyStore keys;
    private final CaseKeyProvider caseKeys;
    private final FormInputValidator input;
    private final AssurancePolicy assurance;
    private final UserTaskQuery taskQuery;
    private final DisclosureGate disclosures;
    private final FieldAnnotator annotator;
    private final StaffAnonymityPolicy anonymity;

    public DefaultUserTaskService(
            TransactionRunner transactions,
            ProcessEngine engine,
            DefaultModelService models,
            SubjectKeyStore keys,
            FormInputValidator input,
            AssurancePolicy assurance,
            DisclosureGate disclosures) {
        this.disclosures = disclosures;
        this.transactions = transactions;
        this.engine = engine;
        this.models = models;
        this.keys = keys;
        this.caseKeys = new CaseKeyProvider(keys);
        this.input = input;
        this.assurance = assurance;
        this.annotator = new FieldAnnotator(assurance.shard(), models.files());
        this.anonymity = new StaffAnonymityPolicy(models.files());
        this.taskQuery = new UserTaskQuery(engine);
    }

    @Override
    public List<Task> inbox(Actor actor) {
        return transactions.run(connection -> taskQuery.list(connection, actor));
    }

    @Override
    public List<Task> inbox(Actor actor, String caseNumber) {
        return transactions.run(connection -> new CaseRepository(connection)
                .findByNumber(caseNumber)
                .map(file -> taskQuery.list(connection, actor, file))
                .orElse(List.of()));
    }

    @Override
    public Detail open(Actor actor, String taskId) {
        return disclosures.disclose(
                session -> open(actor, taskId, file -> FieldFilter.of(session, actor, Channel.TASK, file)));
    }

    /** Like {@link #open}, but returns no values, so nothing is disclosed. */
    public Task get(Actor actor, String taskId) {
        return open(actor, taskId, file -> fields -> Set.of()).task();
    }

    private Detail open(Actor actor, String taskId, Function<CaseEntity, FieldFilter> filter) {
        try {
            return loadDetail(actor, taskId, filter);
        } catch (EngineException.NotPermitted | EngineException.Failed e) {
            // The task may have been completed between two reads, removing its candidates or execution.
            throw transactions
                    .run(connection -> findCompletion(connection, taskId, actor))
                    .<EngineException>map(found -> found)
                    .orElse(e);
        }
    }

    private Detail loadDetail(Actor actor, String taskId, Function<CaseEntity, FieldFilter> filter) {
        return transactions.run(connection -> {
            TaskEntity task = requireOpenTask(connection, taskId, actor);
            UserTaskPermissions.of(task, actor).requireWorkScope();
            FormSchema form = form(task);
            Optional<CaseEntity> file = caseOf(connection, task);
            String key = models.files()
                    .process(task.getProcessDefinitionId())
                    .taskForms()
                    .get(task.getTaskDefinitionKey());
            Map<String, Object> values = new HashMap<>();
            file.ifPresent(found -> {
                values.putAll(formValues(connection, task, form, found, filter.apply(found)));
                if (!UserTaskPermissions.of(task, actor).isAvailable()) {
                    values.keySet()
                            .removeAll(
                                    models.files().process(found.definitionId()).restrictedFacts());
                }
            });
            TaskAssignment assignment = UserTaskGuard.assignmentOf(task);
            return new Detail(
                    anonymity.forColleague(actor, UserTaskQuery.toTask(task, assignment, file)),
                    models.form(task.getProcessDefinitionId(), key),
                    LongTextSplitter.join(form, values),
                    file.filter(_ -> !assignment.groups().isEmpty())
                            .map(found -> annotator.annotate(connection, task, form, found, values))
                            .orElse(List.of()));
        });
    }

    private static Optional<Object> readVariable(TaskEntity task, FormField field, Map<String, Set<String>> subjects) {
        ExpressionScope scope = new ExpressionScope(task);
        try {
            Optional<Object> value = Optional.ofNullable(scope.read(field.key()))
                    .filter(_ -> field.personal() || !scope.hasReadPersonal());
            if (field.personal() && scope.protect(null, "") instanceof PersonalValue personal) {
                subjects.put(field.key(), personal.subjects()); // even if it is empty, which also says something
            }
            return value;
        } catch (EngineException.NotPermitted erased) {
            return Optional.empty();
        }
    }

    /** Returns only the case values that the form shows. */
    private Map<String, Object> formValues(
            Connection connection, TaskEntity task, FormSchema form, CaseEntity file, FieldFilter filter) {
        List<PersonalFieldRepository.EncryptedRow> rows =
                new PersonalFieldRepository(connection, keys).loadRows(file.number());
        Map<String, PersonalFieldRepository.Decrypted> personal =
                PersonalFieldRepository.decryptAll(file.number(), rows, keys);
        Map<String, Object> values = new HashMap<>();
        Map<String, Set<String>> subjects = new HashMap<>();
        for (FormField field : form.fields()) {
            String key = field.key();
            if (task.hasVariable(key)) {
                readVariable(task, field, subjects).ifPresent(value -> values.put(key, toFormValue(field, value)));
            } else if (field.personal() && personal.containsKey(key)) {
                // Never fill a public field with personal data: submitting the form would store it in plaintext.
                personal.get(key).value().ifPresent(value -> {
                    values.put(key, toFormValue(field, value));
                    subjects.put(key, PersonalFieldRepository.findSubjects(rows, key));
                });
            }
        }
        Set<String> refused = filter.findRefused(subjects);
        if (!refused.isEmpty()) { // an empty field would mislead the user, and submitting it would clear the value
            throw new NotPermitted("task.field-refused", Map.of("fields", String.join(", ", refused)));
        }
        return values;
    }

    /** An erased list entry appears as an empty row in a read-only list, and is omitted from an editable one. */
    private static Object toFormValue(FormField field, Object stored) {
        Object shown = FormInputValidator.toFormValue(field, stored);
        return field.takesPersonal() && field.isPersonList() && shown instanceof List<?> entries
                ? entries.stream().filter(entry -> !Map.of().equals(entry)).toList()
                : shown;
    }

    @Override
    public void claim(Actor actor, String taskId) {
        execute(actor, taskId, connection -> {
            TaskEntity task = requireOpenTask(connection, taskId, actor);
            UserTaskPermissions permissions = UserTaskPermissions.of(task, actor);
            WorkScope workScope = permissions.requireWorkScope();
            // Report the assignee from inside the transaction, since the task may be released right after.
            if (task.getAssignee() != null && !permissions.isAssignee()) {
                throw alreadyClaimed(actor, task);
            }
            engine.getTaskService().claim(task.getId(), workScope.personId());
        });
    }

    @Override
    public void release(Actor actor, String taskId) {
        execute(actor, taskId, connection -> {
            TaskEntity task = requireOpenTask(connection, taskId, actor);
            UserTaskPermissions permissions = UserTaskPermissions.of(task, actor);
            if (!permissions.isAssignee() && !permissions.canReassign()) {
                permissions.requireWorkScope();
            }
            TaskAssignment assignment = permissions.assignment();
            if (assignment.groups().isEmpty() && assignment.persons().isEmpty()) {
                throw new EngineException.NotPermitted("task.personal", Map.of());
            }
            if (task.getAssignee() != null) {
                engine.getTaskService().setAssignee(task.getId(), null);
            }
        });
    }

    @Override
    public void complete(Actor actor, String taskId, Map<String, Object> entered) {
        Set<String> persons = new HashSet<>();
        Consumer<Connection> completion = connection -> complete(connection, actor, taskId, entered, persons);
        try {
            execute(actor, taskId, completion);
        } catch (EngineException.NotCurrent e) {
            // A new data subject has no key yet. Creating one needs a quorum, so do it outside the transaction.
            if (caseKeys.allExist(persons)) {
                throw e;
            }
            caseKeys.getOrCreate(persons);
            execute(actor, taskId, completion);
        }
    }

    private void complete(
            Connection connection, Actor actor, String taskId, Map<String, Object> entered, Set<String> persons) {
        TaskEntity task = requireOpenTask(connection, taskId, actor);
        UserTaskPermissions permissions = UserTaskPermissions.of(task, actor);
        FormSchema form = form(task);
        Map<String, Object> values = validate(connection, actor, task, entered);
        if (task.getAssignee() == null) {
            engine.getTaskService().claim(taskId, actor.personId());
        } else if (permissions.isAssignee() && !permissions.assignment().isAssignedTo(actor)) {
            engine.getTaskService()
                    .setAssignee(taskId, actor.personId()); // a substitute completes under their own name
        }
        Map<String, Object> variables = variablesOf(form, values);
        caseOf(connection, task).ifPresent(file -> {
            SubmittedPersonalData personal = personalEntries(connection, file, form, values);
            rejectErasedSubjects(personal);
            persons.addAll(personal.persons());
            storePersonalData(connection, file, personal);
            findShadowedFields(form, values, task)
                    .forEach(field -> variables.put(
                            field.key(),
                            PersonalValueStore.current()
                                    .flatMap(store -> store.findField(task.getExecution(), field.key()))
                                    .filter(value -> value.value() != null
                                            && !value.subjects().isEmpty())
                                    .orElse(null)));
            form.title(values).ifPresent(title -> new CaseRepository(connection).updateTitle(file.number(), title));
        });
        engine.getTaskService().complete(taskId, variables);
    }

    /** Returns the personal fields whose new values a variable would hide, because a mapping has set one of their name. */
    private static List<FormField> findShadowedFields(FormSchema form, Map<String, Object> values, TaskEntity task) {
        return form.fields().stream()
                .filter(field ->
                        field.takesPersonal() && values.containsKey(field.key()) && task.hasVariable(field.key()))
                .toList();
    }

    /** Checks that the user may complete the task with this input, and returns the form's values. */
    private Map<String, Object> validate(
            Connection connection, Actor actor, TaskEntity task, Map<String, Object> entered) {
        UserTaskPermissions permissions = UserTaskPermissions.of(task, actor);
        permissions.requireNotExcluded(permissions.requireWorkScope());
        FormSchema form = form(task);
        Map<String, Object> shown = form.fields().stream().noneMatch(FormField::hasConditionalInput)
                ? Map.of()
                : caseOf(connection, task)
                        .map(file -> formValues(connection, task, form, file, fields -> Set.of()))
                        .orElse(Map.of());
        Map<String, Object> values = input.validate(form, entered, shown);
        if (permissions.assignment().groups().isEmpty()) {
            for (AssuranceRequirement requirement : requirementsOf(connection, task)) {
                assurance.requireIdentity(requirement, actor, form.fields(), values);
                assurance.requirePresence(requirement, actor, actor.personId());
            }
        }
        String consenter = permissions.assignment().groups().isEmpty() ? actor.personId() : Actor.NO_APPLICANT;
        assurance.requireOwnConsent(actor, consenter, form.fields(), values);
        return values;
    }

    private static Map<String, Object> variablesOf(FormSchema form, Map<String, Object> values) {
        Map<String, Object> variables = new HashMap<>();
        form.fields().stream()
                .filter(field -> !field.personal() && !field.readOnly())
                .forEach(field -> variables.put(field.key(), values.getOrDefault(field.key(), field.emptyValue())));
        return variables;
    }

    /**
     * What completing a task would record.
     *
     * @param activityInstance the engine's id
     * @param formHash that of the deployed file, as records name it
     */
    public record Completion(String activityInstance, String formHash, FormSubmission submission) {}

    /** Runs the checks of {@link #complete} without changing anything, also on a standby. */
    public Completion previewCompletion(Actor actor, String taskId, Map<String, Object> entered) {
        return transactions.run(connection -> {
            TaskEntity task = requireOpenTask(connection, taskId, actor);
            FormSchema form = form(task);
            Map<String, Object> values = validate(connection, actor, task, entered);
            String key = models.files()
                    .process(task.getProcessDefinitionId())
                    .taskForms()
                    .get(task.getTaskDefinitionKey());
            Map<String, Object> copies = new HashMap<>();
            for (FormField field : findShadowedFields(form, values, task)) {
                String text = CaseValues.toText(values.get(field.key()));
                copies.put(
                        field.key(),
                        field.isPersonList() || text.equals(FormInputValidator.CLEARED)
                                ? null
                                : field.parseStored(text));
            }
            return new Completion(
                    task.getExecution().getActivityInstanceId(),
                    models.files().formHash(task.getProcessDefinitionId(), key),
                    new FormSubmission(
                            variablesOf(form, values),
                            copies,
                            Optional.of(task.getProcessInstanceId())
                                    .filter(id -> !id.equals(task.getExecution().getRootProcessInstanceId())),
                            Stream.iterate(
                                            task.getExecution(),
                                            scope -> !scope.isProcessInstanceExecution(),
                                            ExecutionEntity::getParent)
                                    .flatMap(scope -> scope.getVariableNamesLocal().stream())
                                    .collect(Collectors.toSet()),
                            personalEntries(connection, caseOf(connection, task).orElseThrow(), form, values)));
        });
    }

    /** Returns the requirements of the task's process and of the case's, which may have called it. */
    private List<AssuranceRequirement> requirementsOf(Connection connection, TaskEntity task) {
        return Stream.concat(
                        Stream.of(task.getProcessDefinitionId()),
                        caseOf(connection, task).map(CaseEntity::definitionId).stream())
                .map(definition -> models.files().process(definition).assurance())
                .distinct()
                .toList();
    }

    /** Reports errors per field, so that the user knows which to leave empty. */
    private void rejectErasedSubjects(SubmittedPersonalData personal) {
        List<Problem> problems = personal.namesForSubjects(keys::isErased).stream()
                .map(name -> new Problem(name, "field.person-erased", Map.of()))
                .toList();
        if (!problems.isEmpty()) {
            throw new InvalidInput(problems);
        }
    }

    private void storePersonalData(Connection connection, CaseEntity file, SubmittedPersonalData personal) {
        Map<String, String> commitments = personal.store(
                new PersonalFieldRepository(connection, keys),
                file.number(),
                caseKeys.requireExisting(personal.persons()));
        new CaseEventRecorder(connection, file.rootId()).recordEntered(commitments);
    }

    private SubmittedPersonalData personalEntries(
            Connection connection, CaseEntity file, FormSchema form, Map<String, Object> values) {
        PersonalFieldRepository fields = new PersonalFieldRepository(connection, keys);
        return SubmittedPersonalData.of(
                form,
                values,
                CaseSubjectIds.of(file),
                field -> fields.hasValue(file.number(), field),
                list -> fields.findListEntries(file.number(), list));
    }

    /** Changes an open task in one transaction. On a conflict, reports the user who acted first. */
    public void update(Actor actor, String taskId, BiConsumer<Connection, TaskEntity> change) {
        execute(actor, taskId, connection -> change.accept(connection, requireOpenTask(connection, taskId, actor)));
    }

    /** Queries an open task. If it has ended, reports the user who completed it. */
    public <T> T read(Actor actor, String taskId, BiFunction<Connection, TaskEntity, T> query) {
        return transactions.run(connection -> query.apply(connection, requireOpenTask(connection, taskId, actor)));
    }

    /** Runs a command in one transaction, and translates a lost race into an error that names the other user. */
    private void execute(Actor actor, String taskId, Consumer<Connection> command) {
        try {
            transactions.executeWithRetry(actor, connection -> {
                engine.getIdentityService().setAuthenticatedUserId(actor.personId());
                try {
                    command.accept(connection);
                } finally {
                    engine.getIdentityService().clearAuthentication();
                }
            });
        } catch (AlreadyDone e) {
            // The guard's error names the assignee, who may be anonymous.
            throw transactions.run(connection -> Optional.ofNullable(
                            Context.getCommandContext().getTaskManager().findTaskById(taskId))
                    .filter(task -> task.getAssignee() != null
                            && task.getAssignee().equals(e.details().get("by")))
                    .map(task -> alreadyClaimed(actor, task))
                    .orElse(e));
        } catch (EngineException.NotCurrent | EngineException.Failed e) {
            throw transactions
                    .run(connection -> findConflict(connection, taskId, actor))
                    .<EngineException>map(found -> found)
                    .orElse(e);
        } catch (EngineException.NotPermitted e) {
            // A concurrently completed task loses its candidates before it disappears.
            throw transactions
                    .run(connection -> findCompletion(connection, taskId, actor))
                    .<EngineException>map(found -> found)
                    .orElse(e);
        }
    }

    /** Returns the conflict if another user completed or claimed a task for which the actor was eligible. */
    private Optional<AlreadyDone> findConflict(Connection connection, String taskId, Actor actor) {
        return findCompletion(connection, taskId, actor)
                .or(() -> Optional.ofNullable((TaskEntity) engine.getTaskService()
                                .createTaskQuery()
                                .taskId(taskId)
                                .singleResult())
                        .filter(task -> UserTaskQuery.canClaim(
                                actor, UserTaskGuard.assignmentOf(task), caseOf(connection, task)))
                        .filter(task -> task.getAssignee() != null
                                && !task.getAssignee().equals(actor.personId()))
                        .map(task -> alreadyClaimed(actor, task)));
    }

    private AlreadyDone alreadyClaimed(Actor actor, TaskEntity task) {
        return UserTaskGuard.alreadyClaimed(anonymity.forColleague(
                actor, task.getProcessDefinitionId(), task.getTaskDefinitionKey(), task.getAssignee()));
    }

    private Optional<AlreadyDone> findCompletion(Connection connection, String taskId, Actor actor) {
        return new CaseHistoryService(engine)
                .findEndedTask(taskId)
                .filter(task -> UserTaskQuery.canClaim(actor, assignmentOf(task), caseOf(connection, task)))
                .map(task -> alreadyCompleted(actor, task));
    }

    /** @throws NotPermitted if the task has ended and the actor was not eligible, so its performer is not revealed */
    private TaskEntity requireOpenTask(Connection connection, String taskId, Actor actor) {
        TaskEntity task = Context.getCommandContext().getTaskManager().findTaskById(taskId);
        if (task != null) {
            return task;
        }
        EndedTask past =
                new CaseHistoryService(engine).findEndedTask(taskId).orElseThrow(() -> new NotFound("task", taskId));
        Optional<CaseEntity> file = caseOf(connection, past);
        if (!UserTaskQuery.canClaim(actor, assignmentOf(past), file)) {
            throw UserTaskPermissions.rejection(ActorAuthority.of(actor), assignmentOf(past), file);
        }
        throw alreadyCompleted(actor, past);
    }

    /** Derives an ended task's assignment from its model, because its candidates were deleted. */
    private TaskAssignment assignmentOf(EndedTask task) {
        Set<String> groups =
                models.files().process(task.definitionId()).taskGroups().getOrDefault(task.element(), Set.of());
        return new TaskAssignment(groups, Set.of(), task.assignee());
    }

    private AlreadyDone alreadyCompleted(Actor actor, EndedTask task) {
        String by = task.assignee()
                .map(person -> anonymity.forColleague(actor, task.definitionId(), task.element(), person))
                .orElse("");
        return new AlreadyDone("task.done", Map.of("by", by, "at", task.endedAt()));
    }

    private FormSchema form(TaskEntity task) {
        return Optional.ofNullable(models.files()
                        .process(task.getProcessDefinitionId())
                        .taskForms()
                        .get(task.getTaskDefinitionKey()))
                .map(key -> models.files().form(task.getProcessDefinitionId(), key))
                .orElseThrow(() -> new NotFound("form", task.getTaskDefinitionKey()));
    }

    private static Optional<CaseEntity> caseOf(Connection connection, EndedTask task) {
        return new CaseRepository(connection).findByRoot(task.rootId());
    }

    private static Optional<CaseEntity> caseOf(Connection connection, TaskEntity task) {
        return new CaseRepository(connection).findByRoot(task.getExecution().getRootProcessInstanceId());
    }
}
