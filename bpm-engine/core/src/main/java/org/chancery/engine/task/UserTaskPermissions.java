package org.chancery.engine.task;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.Actor.Role;
import org.chancery.engine.api.EngineException.NotPermitted;
import org.chancery.engine.api.account.OrganisationService.Member;
import org.chancery.engine.organisation.TaskAssignment;
import org.chancery.engine.persistence.CaseRepository;
import org.chancery.engine.spi.cases.CaseEntity;
import org.chancery.engine.spi.cases.WorkScope;
import org.operaton.bpm.engine.impl.context.Context;
import org.operaton.bpm.engine.impl.persistence.entity.TaskEntity;

/**
 * The permissions of one user on one open task, enforced by the {@link UserTaskGuard} and shown by the views. Valid
 * only in the transaction that created it.
 */
public final class UserTaskPermissions {

    private final TaskEntity task;
    private final Actor actor;
    private final TaskAssignment assignment;
    private final Optional<CaseEntity> file;
    private final ActorAuthority authority;
    private final List<WorkScope> workScopes;
    private final SeparationOfDutiesCheck separation;

    /** @param assignment the task's current assignment, or the one before a change */
    UserTaskPermissions(TaskEntity task, TaskAssignment assignment, Actor actor) {
        this.task = task;
        this.actor = actor;
        this.assignment = assignment;
        this.file = new CaseRepository(TaskAuthorizationSession.connection())
                .findByRoot(task.getExecution().getRootProcessInstanceId());
        this.authority = ActorAuthority.of(actor);
        // The applicant and the parties must not do each other's tasks, whoever the engine's assignee is.
        boolean foreign = assignment.groups().isEmpty()
                && !file.flatMap(found -> PartyTaskListener.ownerOf(task, found))
                        .equals(Optional.of(actor.personId()));
        boolean drawn = DrawnTaskListener.lotVariableOf(task).isPresent();
        this.workScopes = foreign || findAccessVeto(actor).isPresent()
                ? List.of()
                : authority.workScopesFor(assignment, file).stream()
                        .filter(workScope -> !drawn || workScope == authority.own())
                        .toList();
        this.separation = new SeparationOfDutiesCheck(task.getExecution());
    }

    public static UserTaskPermissions of(TaskEntity task, Actor actor) {
        return new UserTaskPermissions(task, UserTaskGuard.assignmentOf(task), actor);
    }

    /** @return empty if no such task is open */
    public static Optional<UserTaskPermissions> of(String taskId, Actor actor) {
        return Optional.ofNullable(Context.getCommandContext().getTaskManager().findTaskById(taskId))
                .filter(task -> task.getExecution() != null)
                .map(task -> of(task, actor));
    }

    public TaskAssignment assignment() {
        return assignment;
    }

    /** Returns whether the user is a candidate, in person or as a substitute. */
    public boolean canSee() {
        return !workScopes.isEmpty();
    }

    /**
     * Returns whether the user is a candidate and not excluded by separation of duties. Only such tasks open
     * automatically.
     */
    public boolean canClaim() {
        return canSee() && !isExcluded(requireWorkScope());
    }

    /** Returns whether nothing in this case bars the user, whatever their position and duty. */
    boolean canBeDrawn() {
        return !isOwnCase() && findAccessVeto(actor).isEmpty() && !isExcluded(actor.personId());
    }

    /** Returns whether the user holds the task, or could take it now. */
    public boolean isAvailable() {
        return (assignment.assignee().isEmpty() || isAssignee()) && canClaim(); // which may read the whole history
    }

    /** Returns whether the user is the assignee or substitutes for them. */
    public boolean isAssignee() {
        return assignment.isAssignedTo(actor)
                || assignment.assignee().flatMap(this::findSubstituteWorkScope).isPresent();
    }

    /** Returns whether the user may reassign the task from another assignee. */
    public boolean canReassign() {
        // An administrator can keep a drawn person from working, and so must not also be able to replace them.
        return actor.hasRole(Role.ADMINISTRATOR)
                ? !isHeldByLot()
                : actor.hasRole(Role.SUPERVISOR) && ActorAuthority.qualifies(authority.own(), assignment, file);
    }

    private boolean isHeldByLot() {
        return assignment.assignee().isPresent()
                && DrawnTaskListener.lotVariableOf(task).isPresent();
    }

    public boolean isOwnCase() {
        return ActorAuthority.participants(file).contains(actor.personId());
    }

    /**
     * Returns the work scope in which the user acts: the assignee's, or else the first that is not excluded.
     *
     * @throws NotPermitted if the user is not a candidate
     */
    public WorkScope requireWorkScope() {
        if (workScopes.isEmpty()) {
            Optional<String> veto = findAccessVeto(actor);
            throw veto.isPresent() && !authority.workScopesFor(assignment, file).isEmpty()
                    ? new NotPermitted(veto.get(), Map.of())
                    : rejection(authority, assignment, file);
        }
        return isAssignee() || workScopes.size() == 1
                ? workScopes.getFirst()
                : workScopes.stream()
                        .filter(workScope -> !isExcluded(workScope))
                        .findFirst()
                        .orElse(workScopes.getFirst());
    }

    /** Returns the reason why none of the user's work scopes qualifies. */
    static NotPermitted rejection(ActorAuthority authority, TaskAssignment assignment, Optional<CaseEntity> file) {
        Actor actor = authority.actor();
        if (assignment.groups().isEmpty()) {
            return new NotPermitted("task.other-person", Map.of());
        }
        if (Collections.disjoint(TaskAssignment.departments(actor), assignment.groups())) {
            return new NotPermitted("task.other-department", Map.of("group", assignment.group()));
        }
        if (ActorAuthority.participants(file).contains(actor.personId())) {
            return new NotPermitted("task.own-case", Map.of());
        }
        return Collections.disjoint(authority.own().groups(), assignment.groups())
                ? new NotPermitted("task.other-position", Map.of())
                : new NotPermitted("task.other-jurisdiction", Map.of());
    }

    /** Returns the absent person's work scope, if it qualifies the user for the task. */
    Optional<WorkScope> findSubstituteWorkScope(String absent) {
        return workScopes.stream()
                .filter(workScope ->
                        workScope != authority.own() && workScope.personId().equals(absent))
                .findFirst();
    }

    /** @throws NotPermitted if the user's own work scope does not qualify */
    WorkScope requireOwnWorkScope() {
        if (!workScopes.contains(authority.own())) {
            throw rejection(authority, assignment, file);
        }
        return authority.own();
    }

    private Optional<String> findAccessVeto(Actor person) {
        return file.flatMap(
                found -> new CaseRepository(TaskAuthorizationSession.connection()).findAccessVeto(found, person));
    }

    private boolean isExcluded(WorkScope workScope) {
        return isExcluded(actor.personId()) || isExcluded(workScope.personId());
    }

    private boolean isExcluded(String personId) {
        return separation.excludes(task.getTaskDefinitionKey(), personId);
    }

    /** @throws NotPermitted if the user, or the person they substitute for, performed a separated step */
    void requireNotExcluded(WorkScope workScope) {
        separation.requireNotExcluded(task.getTaskDefinitionKey(), actor.personId(), workScope.personId());
    }

    /** Returns the reason why the task cannot be assigned to this staff member; empty if it can. */
    public Optional<NotPermitted> validateAssignee(Member colleague) {
        return isHeldByLot()
                        || ActorAuthority.qualifies(ActorAuthority.workScopeOf(colleague, Set.of()), assignment, file)
                                && findAccessVeto(colleague.account()).isEmpty()
                ? validateAssignee(colleague.personId())
                : Optional.of(new NotPermitted("task.assignee-ineligible", Map.of()));
    }

    /** Returns false if the holder was drawn by lot, and this person may not replace them now. */
    boolean followsDraw(String personId) {
        return !isHeldByLot()
                || DrawnTaskListener.findReplacement(task, assignment.assignee().get())
                        .equals(Optional.of(personId));
    }

    /** Checks only separation of duties and the draw, which need no staff record. */
    Optional<NotPermitted> validateAssignee(String personId) {
        if (!followsDraw(personId)) {
            return Optional.of(new NotPermitted("task.drawn", Map.of()));
        }
        return isExcluded(personId)
                ? Optional.of(new NotPermitted("task.assignee-four-eyes", Map.of()))
                : Optional.empty();
    }
}
