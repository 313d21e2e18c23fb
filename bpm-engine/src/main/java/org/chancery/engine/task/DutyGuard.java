package org.chancery.engine.task;

import java.util.Map;
import java.util.Optional;
import org.chancery.engine.Actor;
import org.chancery.engine.Actor.Role;
import org.chancery.engine.Duties.Member;
import org.chancery.engine.EngineException.AlreadyDone;
import org.chancery.engine.EngineException.NotPermitted;
import org.chancery.engine.casefile.CaseTransitions;
import org.chancery.engine.casefile.Seat;
import org.chancery.engine.identity.Acting;
import org.chancery.engine.identity.Duty;
import org.chancery.engine.organisation.StaffTable;
import org.operaton.bpm.engine.delegate.DelegateTask;
import org.operaton.bpm.engine.delegate.TaskListener;
import org.operaton.bpm.engine.impl.context.Context;
import org.operaton.bpm.engine.impl.persistence.entity.PropertyChange;
import org.operaton.bpm.engine.impl.persistence.entity.TaskEntity;

/**
 * The duties of a user task. It listens inside the engine, on every user task, so that no way in goes round it: the
 * console, the REST address and a job alike.
 *
 * <ul>
 *   <li>Only a member of the department it is offered to, acting for that department and within their jurisdictions, or
 *       the person it falls to, may take or complete it; only its holder may complete, give back or delegate it.
 *   <li>A deputy may do what the absent person may, and the record says for whom.
 *   <li>Nobody decides on an application of their own, and nobody does two steps that the model keeps apart.
 *   <li>A supervisor of its group or an administrator may take it from its holder or hand it over, to somebody who could
 *       take it. That gives no right to complete it.
 *   <li>Nobody completes it without a name.
 * </ul>
 */
final class DutyGuard implements TaskListener {

    @Override
    public void notify(DelegateTask task) {
        TaskEntity entity = (TaskEntity) task;
        Optional<Actor> actor = Acting.current();
        if (EVENTNAME_COMPLETE.equals(task.getEventName())) {
            completed(entity, actor.orElseThrow(() -> new NotPermitted("task.nobody-acts", Map.of())));
        } else {
            actor.ifPresent(who -> assigned(entity, who));
        }
    }

    private static void completed(TaskEntity task, Actor actor) {
        TaskRights rights = TaskRights.of(task, actor);
        Seat seat = Optional.ofNullable(DutySession.current().stoodIn.get(task.getId()))
                .orElseGet(rights::ownSeat);
        if (!rights.duty().isHeldBy(actor)) {
            throw rights.duty()
                    .holder()
                    .<RuntimeException>map(DutyGuard::held)
                    .orElseGet(() -> new NotPermitted("task.not-claimed", Map.of()));
        }
        new FourEyes(task.getExecution()).done(task.getTaskDefinitionKey(), actor.personId(), seat.personId());
        DefectsNotice.answered(task.getExecution(), task.getTaskDefinitionKey());
    }

    private static void assigned(TaskEntity task, Actor actor) {
        PropertyChange change = task.getPropertyChanges().get(TaskEntity.ASSIGNEE);
        String before = change == null || change.getOrgValue() == null ? "" : change.getOrgValueString();
        String after = Optional.ofNullable(task.getAssignee()).orElse("");
        boolean created = change == null || isNew(task);
        if (created || before.equals(after)) {
            return; // the model's own assignment, made while another task was completed
        }
        boolean takes = after.equals(actor.personId());
        Duty now = duty(task);
        // A task of no group falls to whoever is named, so there it is asked of the new holder.
        String holder = takes && now.groups().isEmpty() && before.isEmpty() ? after : before;
        TaskRights rights = new TaskRights(
                task, new Duty(now.groups(), now.persons(), Optional.of(holder).filter(id -> !id.isEmpty())), actor);
        if (!before.isEmpty() && !rights.holds() && !rights.oversees()) {
            throw held(before);
        }
        Optional<Seat> taken =
                takes ? Optional.of(rights.seat()) : rights.lentBy(after).filter(seat -> before.isEmpty());
        taken.ifPresent(rights::refuseBarred);
        if (taken.isEmpty() && !after.isEmpty()) {
            handedOver(rights, actor, after);
        }
        taken.or(() -> rights.lentBy(before))
                .filter(seat -> !seat.personId().equals(actor.personId()))
                .ifPresent(seat -> stoodIn(task, seat));
    }

    private static void handedOver(TaskRights rights, Actor actor, String to) {
        Optional<Member> colleague =
                DutySession.organisation(DutySession.connection(), main -> new StaffTable(main).find(to));
        // Whom the engine cannot answer for, only an administrator names; completing is checked all the same.
        boolean may = colleague.isPresent()
                ? rights.oversees() || rights.holds() && rights.sees()
                : actor.is(Role.ADMINISTRATOR);
        if (!may) {
            throw new NotPermitted("task.assign-others", Map.of());
        }
        if (rights.isOwnCase()) {
            throw new NotPermitted("task.own-case", Map.of());
        }
        Optional<NotPermitted> against = colleague.isPresent() ? rights.against(colleague.get()) : rights.against(to);
        if (against.isPresent()) {
            throw against.get();
        }
    }

    private static void stoodIn(TaskEntity task, Seat seat) {
        DutySession.current().stoodIn.put(task.getId(), seat);
        CaseTransitions transitions = new CaseTransitions(
                DutySession.connection(), task.getExecution().getRootProcessInstanceId());
        transitions.add(transitions
                .of("stood-in")
                .with("element", task.getTaskDefinitionKey())
                .naming("for", seat.personId()));
    }

    /** A task that this very transaction creates has no revision in the database to change. */
    private static boolean isNew(TaskEntity task) {
        return Context.getCommandContext()
                .getDbEntityManager()
                .getDbEntityCache()
                .isTransient(task);
    }

    static Duty duty(TaskEntity task) {
        return Duty.of(task.getCandidates(), task.getAssignee());
    }

    static AlreadyDone held(String holder) {
        return new AlreadyDone("task.held", Map.of("by", holder));
    }
}
