package org.chancery.engine.task;

import java.sql.Connection;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.Actor.Role;
import org.chancery.engine.api.EngineException.AlreadyDone;
import org.chancery.engine.api.EngineException.NotPermitted;
import org.chancery.engine.api.account.OrganisationService.Member;
import org.chancery.engine.api.identity.ActorContext;
import org.chancery.engine.organisation.StaffRepository;
import org.chancery.engine.organisation.TaskAssignment;
import org.chancery.engine.persistence.CaseRepository;
import org.chancery.engine.spi.cases.CaseEventRecorder;
import org.chancery.engine.spi.cases.WorkScope;
import org.operaton.bpm.engine.delegate.DelegateTask;
import org.operaton.bpm.engine.delegate.TaskListener;
import org.operaton.bpm.engine.impl.context.Context;
import org.operaton.bpm.engine.impl.persistence.entity.PropertyChange;
import org.operaton.bpm.engine.impl.persistence.entity.TaskEntity;

/**
 * Authorises operations on user tasks. It is an engine listener on every user task, so the console, the REST API and
 * jobs cannot bypass it.
 *
 * <ul>
 *   <li>Only the named person, or a member of the candidate department who acts for it within their jurisdictions, may
 *       claim a task. Only the assignee may complete, release or delegate it.
 *   <li>A substitute has the absent person's permissions, and the record identifies that person.
 *   <li>No one may decide on a case in which they are the applicant or a party, or perform two separated steps.
 *   <li>A supervisor of the group or an administrator may unassign the task or reassign it to an eligible person. This
 *       gives no right to complete it.
 *   <li>A person who was drawn for a task cannot pass it on, or leave it to a substitute. See {@link
 *       DrawnTaskListener} for what a supervisor can do.
 *   <li>Completion requires an authenticated actor.
 * </ul>
 */
final class UserTaskGuard implements TaskListener {

    @Override
    public void notify(DelegateTask task) {
        TaskEntity entity = (TaskEntity) task;
        Optional<Actor> actor = ActorContext.current();
        if (EVENTNAME_COMPLETE.equals(task.getEventName())) {
            checkCompletion(entity, actor.orElseThrow(() -> new NotPermitted("task.no-actor", Map.of())));
        } else {
            actor.ifPresent(user -> checkAssignment(entity, user));
        }
    }

    private static void checkCompletion(TaskEntity task, Actor actor) {
        if (actor.hasRole(Role.APPLICANT) && !TaskAssignment.departments(actor).isEmpty()) {
            CaseLock.acquire(task.getExecution()); // a clerk who is also a citizen may be joining the case right now
        }
        UserTaskPermissions permissions = UserTaskPermissions.of(task, actor);
        WorkScope workScope = Optional.ofNullable(
                        TaskAuthorizationSession.current().substitutions.get(task.getId()))
                .orElseGet(permissions::requireOwnWorkScope);
        if (!permissions.assignment().isAssignedTo(actor)) {
            throw permissions
                    .assignment()
                    .assignee()
                    .<RuntimeException>map(UserTaskGuard::alreadyClaimed)
                    .orElseGet(() -> new NotPermitted("task.not-claimed", Map.of()));
        }
        new SeparationOfDutiesCheck(task.getExecution())
                .onStepCompleted(task.getTaskDefinitionKey(), actor.personId(), workScope.personId());
        if (!permissions.assignment().groups().isEmpty()) {
            requireNotOwnCase(task, actor.personId(), workScope.personId());
            TaskRequestGuard.requireSettled(task.getId(), List.of(actor.personId(), workScope.personId()));
            TaskAuthorizationSession.current()
                    .performers
                    .computeIfAbsent(task.getExecution().getRootProcessInstanceId(), root -> new ArrayList<>())
                    .add(actor.personId());
        }
        TaskAuthorizationSession.current().represented =
                Optional.of(workScope.personId()).filter(person -> !person.equals(actor.personId()));
        CorrectionNoticeGuard.onTaskCompleted(task.getExecution(), task.getTaskDefinitionKey());
    }

    private static void requireNotOwnCase(TaskEntity task, String... employees) {
        Connection connection = TaskAuthorizationSession.connection();
        new CaseRepository(connection)
                .findByRoot(task.getExecution().getRootProcessInstanceId())
                .ifPresent(file -> {
                    if (Stream.of(employees)
                            .distinct()
                            .anyMatch(employee -> OwnCaseCheck.isOwnCase(connection, file, employee))) {
                        throw new NotPermitted("task.own-case", Map.of());
                    }
                });
    }

    private static void checkAssignment(TaskEntity task, Actor actor) {
        PropertyChange change = task.getPropertyChanges().get(TaskEntity.ASSIGNEE);
        String before = change == null || change.getOrgValue() == null ? "" : change.getOrgValueString();
        String after = Optional.ofNullable(task.getAssignee()).orElse("");
        boolean created = change == null || isNew(task);
        if (created || before.equals(after)) {
            return; // assigned by the model while another task is being completed
        }
        if (PartyTaskListener.partyOf(task).isPresent() && !(before.isEmpty() && after.equals(actor.personId()))) {
            throw new NotPermitted("task.party", Map.of());
        }
        boolean claims = after.equals(actor.personId());
        TaskAssignment assignment = assignmentOf(task);
        // A task without a group belongs to its assignee, so check against the new assignee.
        String assignee = claims && assignment.groups().isEmpty() && before.isEmpty() ? after : before;
        UserTaskPermissions permissions = new UserTaskPermissions(
                task,
                new TaskAssignment(
                        assignment.groups(),
                        assignment.persons(),
                        Optional.of(assignee).filter(id -> !id.isEmpty())),
                actor);
        if (!before.isEmpty() && !permissions.isAssignee() && !permissions.canReassign()) {
            throw alreadyClaimed(before);
        }
        if (!before.isEmpty() && DrawnTaskListener.lotVariableOf(task).isPresent()) {
            CaseLock.acquire(task.getExecution());
            if (!permissions.canReassign() || !permissions.followsDraw(after)) {
                throw new NotPermitted("task.drawn", Map.of());
            }
        }
        Optional<WorkScope> claimedAs = claims
                ? Optional.of(permissions.requireWorkScope())
                : permissions.findSubstituteWorkScope(after).filter(workScope -> before.isEmpty());
        claimedAs.ifPresent(permissions::requireNotExcluded);
        if (claimedAs.isEmpty() && !after.isEmpty()) {
            checkReassignment(permissions, actor, after);
        }
        if (!after.isEmpty() && !assignment.groups().isEmpty()) {
            requireNotOwnCase(task, actor.personId(), after);
        }
        if (DrawnTaskListener.lotVariableOf(task).isPresent()) {
            DrawnTaskListener.startHoldingPeriod(task);
        }
        claimedAs
                .or(() -> permissions.findSubstituteWorkScope(before))
                .filter(workScope -> !workScope.personId().equals(actor.personId()))
                .ifPresent(workScope -> recordSubstitution(task, workScope));
    }

    private static void checkReassignment(UserTaskPermissions permissions, Actor actor, String to) {
        Optional<Member> colleague = TaskAuthorizationSession.queryOrganisation(
                TaskAuthorizationSession.connection(), main -> new StaffRepository(main).find(to));
        // Only an administrator may assign to a person not on the staff list; completion is still checked.
        boolean allowed = colleague.isPresent()
                ? permissions.canReassign() || permissions.isAssignee() && permissions.canSee()
                : actor.hasRole(Role.ADMINISTRATOR);
        if (!allowed) {
            throw new NotPermitted("task.assign-others", Map.of());
        }
        if (permissions.isOwnCase()) {
            throw new NotPermitted("task.own-case", Map.of());
        }
        Optional<NotPermitted> rejection = colleague.isPresent()
                ? permissions.validateAssignee(colleague.get())
                : permissions.validateAssignee(to);
        if (rejection.isPresent()) {
            throw rejection.get();
        }
    }

    private static void recordSubstitution(TaskEntity task, WorkScope workScope) {
        TaskAuthorizationSession.current().substitutions.put(task.getId(), workScope);
        CaseEventRecorder transitions = new CaseEventRecorder(
                TaskAuthorizationSession.connection(), task.getExecution().getRootProcessInstanceId());
        transitions.add(transitions
                .newTransition("stood-in")
                .with("element", task.getTaskDefinitionKey())
                .withPerson("for", workScope.personId()));
    }

    /** A task created in this transaction has no stored revision yet. */
    private static boolean isNew(TaskEntity task) {
        return Context.getCommandContext()
                .getDbEntityManager()
                .getDbEntityCache()
                .isTransient(task);
    }

    static TaskAssignment assignmentOf(TaskEntity task) {
        return TaskAssignment.of(task.getCandidates(), task.getAssignee());
    }

    static AlreadyDone alreadyClaimed(String assignee) {
        return new AlreadyDone("task.already-assigned", Map.of("by", assignee));
    }
}
