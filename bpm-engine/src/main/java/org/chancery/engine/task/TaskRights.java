package org.chancery.engine.task;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.chancery.engine.Actor;
import org.chancery.engine.Actor.Role;
import org.chancery.engine.Duties.Member;
import org.chancery.engine.EngineException.NotPermitted;
import org.chancery.engine.casefile.CaseFile;
import org.chancery.engine.casefile.CaseTable;
import org.chancery.engine.casefile.Seat;
import org.chancery.engine.identity.Duty;
import org.operaton.bpm.engine.impl.context.Context;
import org.operaton.bpm.engine.impl.persistence.entity.TaskEntity;

/**
 * The permissions of one user on one open task, enforced by the {@link DutyGuard} and shown by the views. Valid only in
 * the transaction that created it.
 */
public final class TaskRights {

    private final TaskEntity task;
    private final Actor actor;
    private final Duty duty;
    private final Optional<CaseFile> file;
    private final Standing standing;
    private final List<Seat> seats;
    private final FourEyes eyes;

    /** @param duty the task's current assignment, or the one before a change */
    TaskRights(TaskEntity task, Duty duty, Actor actor) {
        this.task = task;
        this.actor = actor;
        this.duty = duty;
        this.file = new CaseTable(DutySession.connection())
                .byRoot(task.getExecution().getRootProcessInstanceId());
        this.standing = Standing.of(actor);
        this.seats = isRecused(actor) ? List.of() : standing.seatsFor(duty, file);
        this.eyes = new FourEyes(task.getExecution());
    }

    public static TaskRights of(TaskEntity task, Actor actor) {
        return new TaskRights(task, DutyGuard.duty(task), actor);
    }

    /** @return empty if no such task is open */
    public static Optional<TaskRights> of(String taskId, Actor actor) {
        return Optional.ofNullable(Context.getCommandContext().getTaskManager().findTaskById(taskId))
                .filter(task -> task.getExecution() != null)
                .map(task -> of(task, actor));
    }

    public Duty duty() {
        return duty;
    }

    /** Returns whether the user is a candidate, in person or as a substitute. */
    public boolean sees() {
        return !seats.isEmpty();
    }

    /**
     * Returns whether the user is a candidate and not excluded by separation of duties. Only such tasks open
     * automatically.
     */
    public boolean mayTake() {
        return sees() && !isBarred(seat());
    }

    /** Returns whether the user is the assignee or substitutes for them. */
    public boolean holds() {
        return duty.isHeldBy(actor) || duty.holder().flatMap(this::lentBy).isPresent();
    }

    /** Returns whether the user may reassign the task from another assignee. */
    public boolean oversees() {
        return actor.is(Role.ADMINISTRATOR)
                || actor.is(Role.SUPERVISOR) && Standing.reaches(standing.own(), duty, file);
    }

    public boolean isOwnCase() {
        return Standing.isApplicant(actor.personId(), file);
    }

    /**
     * Returns the work scope in which the user acts: the assignee's, or else the first that is not excluded.
     *
     * @throws NotPermitted if the user is not a candidate
     */
    public Seat seat() {
        if (seats.isEmpty()) {
            throw isRecused(actor) && !standing.seatsFor(duty, file).isEmpty()
                    ? new NotPermitted("rating.recused", Map.of())
                    : refusal(standing, duty, file);
        }
        return holds() || seats.size() == 1
                ? seats.getFirst()
                : seats.stream().filter(seat -> !isBarred(seat)).findFirst().orElse(seats.getFirst());
    }

    /** Returns the reason why none of the user's work scopes qualifies. */
    static NotPermitted refusal(Standing standing, Duty duty, Optional<CaseFile> file) {
        Actor actor = standing.actor();
        if (duty.groups().isEmpty()) {
            return new NotPermitted("task.other-person", Map.of());
        }
        if (Collections.disjoint(Duty.departments(actor), duty.groups())) {
            return new NotPermitted("task.other-department", Map.of("group", duty.group()));
        }
        if (Standing.isApplicant(actor.personId(), file)) {
            return new NotPermitted("task.own-case", Map.of());
        }
        return Collections.disjoint(standing.own().groups(), duty.groups())
                ? new NotPermitted("task.other-position", Map.of())
                : new NotPermitted("task.other-jurisdiction", Map.of());
    }

    /** Returns the absent person's work scope, if it qualifies the user for the task. */
    Optional<Seat> lentBy(String absent) {
        return seats.stream()
                .filter(seat -> seat != standing.own() && seat.personId().equals(absent))
                .findFirst();
    }

    /** @throws NotPermitted if the user's own work scope does not qualify */
    Seat ownSeat() {
        if (!seats.contains(standing.own())) {
            throw refusal(standing, duty, file);
        }
        return standing.own();
    }

    private boolean isRecused(Actor person) {
        return file.filter(found -> new CaseTable(DutySession.connection()).recuses(found, person))
                .isPresent();
    }

    private boolean isBarred(Seat seat) {
        return isBarred(actor.personId()) || isBarred(seat.personId());
    }

    private boolean isBarred(String personId) {
        return eyes.bars(task.getTaskDefinitionKey(), personId);
    }

    /** @throws NotPermitted if the user, or the person they substitute for, performed a separated step */
    void refuseBarred(Seat seat) {
        eyes.refuseBarred(task.getTaskDefinitionKey(), actor.personId(), seat.personId());
    }

    /** Returns the reason why the task cannot be assigned to this staff member; empty if it can. */
    public Optional<NotPermitted> against(Member colleague) {
        return Standing.reaches(Standing.seat(colleague, Set.of()), duty, file) && !isRecused(colleague.account())
                ? against(colleague.personId())
                : Optional.of(new NotPermitted("task.colleague-unfit", Map.of()));
    }

    /** Checks only separation of duties, which needs no staff record. */
    Optional<NotPermitted> against(String personId) {
        return isBarred(personId) ? Optional.of(new NotPermitted("task.colleague-barred", Map.of())) : Optional.empty();
    }
}
