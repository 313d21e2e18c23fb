package org.chancery.engine.task;

import java.sql.Connection;
import java.util.ArrayList;
import java.util.Date;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.task.UserTaskService;
import org.chancery.engine.api.task.UserTaskService.Task;
import org.chancery.engine.organisation.TaskAssignment;
import org.chancery.engine.persistence.CaseRepository;
import org.chancery.engine.persistence.TaskAssignmentRepository;
import org.chancery.engine.spi.cases.CaseEntity;
import org.chancery.engine.spi.cases.WorkScope;
import org.chancery.engine.spi.sql.Jdbc;
import org.operaton.bpm.engine.ProcessEngine;
import org.operaton.bpm.engine.impl.context.Context;
import org.operaton.bpm.engine.runtime.ProcessInstance;
import org.operaton.bpm.engine.task.TaskQuery;

/**
 * Lists the tasks available to a user. Results may be stale, so the {@link UserTaskGuard} checks each command again.
 */
final class UserTaskQuery {

    private final ProcessEngine engine;

    UserTaskQuery(ProcessEngine engine) {
        this.engine = engine;
    }

    /** Returns up to {@link UserTaskService#MAX_RESULTS} tasks, most urgent first. */
    List<Task> list(Connection connection, Actor actor) {
        return fetch(connection, actor, candidateQuery(actor));
    }

    /** Returns the user's tasks in one case. */
    List<Task> list(Connection connection, Actor actor, CaseEntity file) {
        Set<String> persons = ActorAuthority.of(actor).workScopes().stream()
                .map(WorkScope::personId)
                .collect(Collectors.toSet());
        List<org.operaton.bpm.engine.task.Task> tasks = Jdbc.strings(
                        connection,
                        "select t.ID_ from ACT_RU_EXECUTION e join ACT_RU_TASK t on t.PROC_INST_ID_ = e.ID_ where e.ROOT_PROC_INST_ID_ = ?",
                        file.rootId())
                .stream()
                .<org.operaton.bpm.engine.task.Task>map(
                        Context.getCommandContext().getTaskManager()::findTaskById)
                .filter(task -> task != null && (task.getAssignee() == null || persons.contains(task.getAssignee())))
                .toList();
        Map<String, TaskAssignment> assignments = new TaskAssignmentRepository(connection).findAll(tasks);
        return tasks.stream()
                .filter(task -> canClaim(actor, assignments.get(task.getId()), Optional.of(file)))
                .map(task -> toTask(task, assignments.get(task.getId()), Optional.of(file)))
                .sorted(UserTaskService.MOST_URGENT_FIRST)
                .limit(UserTaskService.MAX_RESULTS)
                .toList();
    }

    private TaskQuery candidateQuery(Actor actor) {
        List<WorkScope> workScopes = ActorAuthority.of(actor).workScopes();
        TaskQuery query = engine.getTaskService().createTaskQuery().or();
        query.taskAssigneeIn(workScopes.stream().map(WorkScope::personId).toArray(String[]::new));
        query.taskCandidateUser(actor.personId());
        Set<String> departments = workScopes.stream()
                .flatMap(workScope -> workScope.groups().stream())
                .collect(Collectors.toSet());
        if (!departments.isEmpty()) {
            query.taskCandidateGroupIn(List.copyOf(departments));
        }
        return query.endOr();
    }

    private List<Task> fetch(Connection connection, Actor actor, TaskQuery query) {
        query.orderByDueDate()
                .asc()
                .orderByTaskCreateTime()
                .asc()
                .orderByTaskId()
                .asc();
        List<Task> inbox = new ArrayList<>();
        List<org.operaton.bpm.engine.task.Task> page;
        int offset = 0;
        do {
            page = query.listPage(offset, UserTaskService.MAX_RESULTS);
            offset += page.size();
            Map<String, CaseEntity> cases = casesByInstance(connection, page);
            Map<String, TaskAssignment> assignments = new TaskAssignmentRepository(connection).findAll(page);
            for (org.operaton.bpm.engine.task.Task task : page) {
                Optional<CaseEntity> file = Optional.ofNullable(cases.get(task.getProcessInstanceId()));
                // A task completed concurrently has no candidates left.
                TaskAssignment assignment = assignments.get(task.getId());
                if (inbox.size() < UserTaskService.MAX_RESULTS && canClaim(actor, assignment, file)) {
                    inbox.add(toTask(task, assignment, file));
                }
            }
        } while (page.size() == UserTaskService.MAX_RESULTS && inbox.size() < UserTaskService.MAX_RESULTS);
        inbox.sort(UserTaskService.MOST_URGENT_FIRST);
        return List.copyOf(inbox);
    }

    static boolean canClaim(Actor actor, TaskAssignment assignment, Optional<CaseEntity> file) {
        return !ActorAuthority.of(actor).workScopesFor(assignment, file).isEmpty();
    }

    private Map<String, CaseEntity> casesByInstance(
            Connection connection, List<org.operaton.bpm.engine.task.Task> tasks) {
        Set<String> instances = tasks.stream()
                .map(org.operaton.bpm.engine.task.Task::getProcessInstanceId)
                .collect(Collectors.toSet());
        if (instances.isEmpty()) {
            return Map.of();
        }
        Map<String, String> roots =
                engine.getRuntimeService().createProcessInstanceQuery().processInstanceIds(instances).list().stream()
                        .collect(Collectors.toMap(
                                ProcessInstance::getProcessInstanceId, ProcessInstance::getRootProcessInstanceId));
        Map<String, CaseEntity> byRoot = new CaseRepository(connection)
                .findByRoots(Set.copyOf(roots.values())).stream()
                        .collect(Collectors.toMap(CaseEntity::rootId, Function.identity()));
        Map<String, CaseEntity> cases = new HashMap<>();
        roots.forEach(
                (instance, root) -> Optional.ofNullable(byRoot.get(root)).ifPresent(file -> cases.put(instance, file)));
        return cases;
    }

    static Task toTask(org.operaton.bpm.engine.task.Task task, TaskAssignment assignment, Optional<CaseEntity> file) {
        return new Task(
                task.getId(),
                Optional.ofNullable(task.getName()).orElse(task.getTaskDefinitionKey()),
                task.getProcessDefinitionId(),
                task.getTaskDefinitionKey(),
                file.map(CaseEntity::number).orElse(""),
                file.map(CaseEntity::service).orElse(""),
                file.map(CaseEntity::title).orElse(""),
                assignment.group(),
                Optional.ofNullable(task.getAssignee()),
                task.getCreateTime().toInstant(),
                Optional.ofNullable(task.getDueDate()).map(Date::toInstant));
    }
}
