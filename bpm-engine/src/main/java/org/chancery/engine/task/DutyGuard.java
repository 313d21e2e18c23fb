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
 * Authorises operations on user tasks. It is an engine listener on every user task, so the console, the REST API and
 * jobs cannot bypass it.
 *
 * <ul>
 *   <li>Only the named person, or a member of the candidate department who acts for it within their jurisdictions, may
 *       claim a task. Only the assignee may complete, release or delegate it.
 *   <li>A substitute has the absent person's permissions, and the record identifies that person.
 *   <li>No one may decide on their own application or perform two separated steps.
 *   <li>A supervisor of the group or an administrator may unassign the task or reassign it to an eligible person. This
 *       gives no right to complete it.
 *   <li>Completion requires an authenticated actor.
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
            return; // assigned by the model while another task is being completed
        }
        boolean takes = after.equals(actor.personId());
        Duty now = duty(task);
        // A task without a group belongs to its assignee, so check against the new assignee.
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
        // Only an administrator may assign to a person not on the staff list; completion is still checked.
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

    /** A task created in this transaction has no stored revision yet. */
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
