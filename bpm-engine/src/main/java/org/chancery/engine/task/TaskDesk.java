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
import org.chancery.engine.Actor;
import org.chancery.engine.EngineException;
import org.chancery.engine.EngineException.AlreadyDone;
import org.chancery.engine.EngineException.InvalidInput;
import org.chancery.engine.EngineException.InvalidInput.Problem;
import org.chancery.engine.EngineException.NotFound;
import org.chancery.engine.Tasks;
import org.chancery.engine.casefile.CaseFile;
import org.chancery.engine.casefile.CaseKeys;
import org.chancery.engine.casefile.CasePersons;
import org.chancery.engine.casefile.CaseTable;
import org.chancery.engine.casefile.CaseTransitions;
import org.chancery.engine.casefile.FieldTable;
import org.chancery.engine.casefile.PersonalEntries;
import org.chancery.engine.casefile.Seat;
import org.chancery.engine.casefile.Transactions;
import org.chancery.engine.form.FormField;
import org.chancery.engine.form.FormInput;
import org.chancery.engine.form.FormSchema;
import org.chancery.engine.identity.Acting;
import org.chancery.engine.identity.Duty;
import org.chancery.engine.model.DeployedModels;
import org.chancery.ledger.PersonKeys;
import org.operaton.bpm.engine.ProcessEngine;
import org.operaton.bpm.engine.history.HistoricTaskInstance;
import org.operaton.bpm.engine.impl.persistence.entity.TaskEntity;

/**
 * Lists, claims and completes user tasks. The {@link DutyGuard} enforces permissions; this class only checks them
 * early.
 */
public final class TaskDesk implements Tasks {

    private final Transactions transactions;
    private final ProcessEngine engine;
    private final DeployedModels models;
    private final PersonKeys keys;
    private final CaseKeys caseKeys;
    private final FormInput input;
    private final Inbox inbox;

    public TaskDesk(
            Transactions transactions, ProcessEngine engine, DeployedModels models, PersonKeys keys, FormInput input) {
        this.transactions = transactions;
        this.engine = engine;
        this.models = models;
        this.keys = keys;
        this.caseKeys = new CaseKeys(keys);
        this.input = input;
        this.inbox = new Inbox(engine);
    }

    @Override
    public List<Task> inbox(Actor actor) {
        return transactions.run(connection -> inbox.of(connection, actor));
    }

    @Override
    public List<Task> inbox(Actor actor, String caseNumber) {
        return transactions.run(connection -> new CaseTable(connection)
                .byNumber(caseNumber)
                .map(file -> inbox.of(connection, actor, file))
                .orElse(List.of()));
    }

    @Override
    public Detail open(Actor actor, String taskId) {
        try {
            return detail(actor, taskId);
        } catch (EngineException.NotPermitted | EngineException.Failed e) {
            // The task may have been completed between two reads, removing its candidates or execution.
            throw transactions
                    .run(connection -> completed(connection, taskId, actor))
                    .<EngineException>map(found -> found)
                    .orElse(e);
        }
    }

    private Detail detail(Actor actor, String taskId) {
        return transactions.run(connection -> {
            TaskEntity task = find(connection, taskId, actor);
            TaskRights.of(task, actor).seat();
            FormSchema form = form(task);
            Optional<CaseFile> file = caseOf(connection, task);
            String key = models.files()
                    .process(task.getProcessDefinitionId())
                    .taskForms()
                    .get(task.getTaskDefinitionKey());
            return new Detail(
                    Inbox.task(task, DutyGuard.duty(task), file),
                    models.form(task.getProcessDefinitionId(), key),
                    file.map(found -> values(connection, task, form, found)).orElse(Map.of()));
        });
    }

    /** Returns only the case values that the form shows. */
    private Map<String, Object> values(Connection connection, TaskEntity task, FormSchema form, CaseFile file) {
        Map<String, FieldTable.Opened> personal = new FieldTable(connection, keys).of(file.number());
        Map<String, Object> values = new HashMap<>();
        for (FormField field : form.fields()) {
            // Never fill a public field with personal data: submitting the form would store it in plaintext.
            Optional<Object> value = Optional.ofNullable(personal.get(field.key()))
                    .filter(kept -> field.personal())
                    .flatMap(FieldTable.Opened::value)
                    .map(Object.class::cast)
                    .or(() -> Optional.ofNullable(task.getVariable(field.key())));
            value.ifPresent(kept -> values.put(field.key(), shown(field, kept)));
        }
        return values;
    }

    /** An erased list entry appears as an empty row in a read-only list, and is omitted from an editable one. */
    private static Object shown(FormField field, Object kept) {
        Object shown = FormInput.shown(field, kept);
        return field.takesPersonal() && field.isOfPersons() && shown instanceof List<?> entries
                ? entries.stream().filter(entry -> !Map.of().equals(entry)).toList()
                : shown;
    }

    @Override
    public void claim(Actor actor, String taskId) {
        act(actor, taskId, connection -> {
            TaskEntity task = find(connection, taskId, actor);
            TaskRights rights = TaskRights.of(task, actor);
            Seat seat = rights.seat();
            // Report the assignee from inside the transaction, since the task may be released right after.
            if (task.getAssignee() != null && !rights.holds()) {
                throw DutyGuard.held(task.getAssignee());
            }
            engine.getTaskService().claim(task.getId(), seat.personId());
        });
    }

    @Override
    public void release(Actor actor, String taskId) {
        act(actor, taskId, connection -> {
            TaskEntity task = find(connection, taskId, actor);
            Duty duty = DutyGuard.duty(task);
            if (duty.groups().isEmpty() && duty.persons().isEmpty()) {
                throw new EngineException.NotPermitted("task.personal", Map.of());
            }
            engine.getTaskService().setAssignee(task.getId(), null);
        });
    }

    @Override
    public void complete(Actor actor, String taskId, Map<String, Object> entered) {
        Set<String> persons = new HashSet<>();
        Consumer<Connection> completion = connection -> complete(connection, actor, taskId, entered, persons);
        try {
            act(actor, taskId, completion);
        } catch (EngineException.NotCurrent e) {
            // A new data subject has no key yet. Creating one needs a quorum, so do it outside the transaction.
            if (caseKeys.exist(persons)) {
                throw e;
            }
            caseKeys.made(persons);
            act(actor, taskId, completion);
        }
    }

    private void complete(
            Connection connection, Actor actor, String taskId, Map<String, Object> entered, Set<String> persons) {
        TaskEntity task = find(connection, taskId, actor);
        TaskRights rights = TaskRights.of(task, actor);
        rights.refuseBarred(rights.seat());
        FormSchema form = form(task);
        Map<String, Object> values = input.check(form, entered);
        if (task.getAssignee() == null) {
            engine.getTaskService().claim(taskId, actor.personId());
        } else if (rights.holds() && !rights.duty().isHeldBy(actor)) {
            engine.getTaskService().setAssignee(taskId, actor.personId()); // a substitute completes under their own name
        }
        Map<String, Object> variables = new HashMap<>();
        form.fields().stream()
                .filter(field -> !field.personal() && !field.readOnly())
                .forEach(field -> variables.put(field.key(), values.get(field.key())));
        caseOf(connection, task).ifPresent(file -> {
            PersonalEntries personal = personal(connection, file, form, values);
            refuseErased(personal);
            persons.addAll(personal.persons());
            keep(connection, file, personal);
            form.title(values).ifPresent(title -> new CaseTable(connection).title(file.number(), title));
        });
        engine.getTaskService().complete(taskId, variables);
    }

    /** Reports errors per field, so that the user knows which to leave empty. */
    private void refuseErased(PersonalEntries personal) {
        List<Problem> problems = personal.about(keys::erased).stream()
                .map(name -> new Problem(name, "field.person-erased", Map.of()))
                .toList();
        if (!problems.isEmpty()) {
            throw new InvalidInput(problems);
        }
    }

    private void keep(Connection connection, CaseFile file, PersonalEntries personal) {
        Map<String, String> commitments =
                personal.keep(new FieldTable(connection, keys), file.number(), caseKeys.held(personal.persons()));
        new CaseTransitions(connection, file.rootId()).entered(commitments);
    }

    private PersonalEntries personal(
            Connection connection, CaseFile file, FormSchema form, Map<String, Object> values) {
        FieldTable fields = new FieldTable(connection, keys);
        return PersonalEntries.of(
                form,
                values,
                CasePersons.of(file),
                field -> fields.holds(file.number(), field),
                list -> fields.places(file.number(), list));
    }

    /** Changes an open task in one transaction. On a conflict, reports the user who acted first. */
    public void change(Actor actor, String taskId, BiConsumer<Connection, TaskEntity> change) {
        act(actor, taskId, connection -> change.accept(connection, find(connection, taskId, actor)));
    }

    /** Queries an open task. If it has ended, reports the user who completed it. */
    public <T> T read(Actor actor, String taskId, BiFunction<Connection, TaskEntity, T> question) {
        return transactions.run(connection -> question.apply(connection, find(connection, taskId, actor)));
    }

    /** Runs a command in one transaction, and translates a lost race into an error that names the other user. */
    private void act(Actor actor, String taskId, Consumer<Connection> act) {
        try {
            Acting.as(
                    actor,
                    () -> transactions.runInTurn(connection -> {
                        engine.getIdentityService().setAuthenticatedUserId(actor.personId());
                        try {
                            act.accept(connection);
                            return taskId;
                        } finally {
                            engine.getIdentityService().clearAuthentication();
                        }
                    }));
        } catch (EngineException.NotCurrent | EngineException.Failed e) {
            throw transactions
                    .run(connection -> faster(connection, taskId, actor))
                    .<EngineException>map(found -> found)
                    .orElse(e);
        } catch (EngineException.NotPermitted e) {
            // A concurrently completed task loses its candidates before it disappears.
            throw transactions
                    .run(connection -> completed(connection, taskId, actor))
                    .<EngineException>map(found -> found)
                    .orElse(e);
        }
    }

    /** Returns the conflict if another user completed or claimed a task for which the actor was eligible. */
    private Optional<AlreadyDone> faster(Connection connection, String taskId, Actor actor) {
        return completed(connection, taskId, actor)
                .or(() -> Optional.ofNullable((TaskEntity) engine.getTaskService()
                                .createTaskQuery()
                                .taskId(taskId)
                                .singleResult())
                        .filter(task -> Inbox.mayTake(actor, DutyGuard.duty(task), caseOf(connection, task)))
                        .map(TaskEntity::getAssignee)
                        .filter(holder -> !holder.equals(actor.personId()))
                        .map(holder -> new AlreadyDone("task.held", Map.of("by", holder))));
    }

    private Optional<AlreadyDone> completed(Connection connection, String taskId, Actor actor) {
        return Optional.ofNullable(history(taskId))
                .filter(task -> task.getEndTime() != null)
                .filter(task -> Inbox.mayTake(actor, duty(task), caseOf(connection, task)))
                .map(TaskDesk::done);
    }

    /** @throws NotPermitted if the task has ended and the actor was not eligible, so its performer is not revealed */
    private TaskEntity find(Connection connection, String taskId, Actor actor) {
        org.operaton.bpm.engine.task.Task task =
                engine.getTaskService().createTaskQuery().taskId(taskId).singleResult();
        if (task instanceof TaskEntity found) {
            return found;
        }
        HistoricTaskInstance past = history(taskId);
        if (past != null && past.getEndTime() != null) {
            Optional<CaseFile> file = caseOf(connection, past);
            if (!Inbox.mayTake(actor, duty(past), file)) {
                throw TaskRights.refusal(Standing.of(actor), duty(past), file);
            }
            throw done(past);
        }
        throw new NotFound("task", taskId);
    }

    /** Derives an ended task's assignment from its model, because its candidates were deleted. */
    private Duty duty(HistoricTaskInstance task) {
        Set<String> groups = models.files()
                .process(task.getProcessDefinitionId())
                .taskGroups()
                .getOrDefault(task.getTaskDefinitionKey(), Set.of());
        return new Duty(groups, Set.of(), Optional.ofNullable(task.getAssignee()));
    }

    private HistoricTaskInstance history(String taskId) {
        return engine.getHistoryService()
                .createHistoricTaskInstanceQuery()
                .taskId(taskId)
                .singleResult();
    }

    private static AlreadyDone done(HistoricTaskInstance task) {
        String by = Optional.ofNullable(task.getAssignee()).orElse("");
        return new AlreadyDone(
                "task.done", Map.of("by", by, "at", task.getEndTime().toInstant()));
    }

    private FormSchema form(TaskEntity task) {
        return Optional.ofNullable(models.files()
                        .process(task.getProcessDefinitionId())
                        .taskForms()
                        .get(task.getTaskDefinitionKey()))
                .map(key -> models.files().form(task.getProcessDefinitionId(), key))
                .orElseThrow(() -> new NotFound("form", task.getTaskDefinitionKey()));
    }

    private static Optional<CaseFile> caseOf(Connection connection, HistoricTaskInstance task) {
        return new CaseTable(connection).byRoot(task.getRootProcessInstanceId());
    }

    private static Optional<CaseFile> caseOf(Connection connection, TaskEntity task) {
        return new CaseTable(connection).byRoot(task.getExecution().getRootProcessInstanceId());
    }
}
