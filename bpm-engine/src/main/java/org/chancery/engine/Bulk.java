package org.chancery.engine;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import org.chancery.engine.Actor.Role;
import org.chancery.engine.EngineException.AlreadyDone;
import org.chancery.engine.EngineException.InvalidInput;
import org.chancery.engine.EngineException.NotFound;
import org.chancery.engine.EngineException.NotPermitted;
import org.chancery.engine.Inboxes.Filter;
import org.chancery.engine.Inboxes.Move;
import org.chancery.engine.Inboxes.Row;
import org.chancery.engine.Inboxes.Sort;

/**
 * Applies one action to many tasks. The dry run {@linkplain #rehearse validates} each move without changing anything.
 * {@link #proceed} then executes the moves that passed, each as a separate command with its own record, so one
 * rejection does not block other tasks. To cancel, stop calling. Not thread-safe.
 */
public final class Bulk {

    /** The action applied to each task. */
    public enum Act {
        CLAIM,
        RELEASE,
        REASSIGN
    }

    /**
     * @param to person id of the new assignee for {@link Act#REASSIGN}, otherwise empty
     * @param all true to select all tasks matching the filter except {@code tasks}; false to select only the matching
     *     ones in {@code tasks}
     */
    public record Request(Act act, String to, Filter filter, boolean all, Set<String> tasks) {
        public Request {
            tasks = Set.copyOf(tasks);
            if (to.isEmpty() == (act == Act.REASSIGN)) {
                throw new IllegalArgumentException("an assignee is required for a reassignment and not allowed for other actions");
            }
        }
    }

    /** A task that was left unchanged, with the error. */
    public record Refused(Tasks.Task task, EngineException why) {}

    private record Step(Tasks.Task task, Move move) {}

    private final Inboxes inboxes;
    private final Actor actor;
    private final Deque<Step> unrehearsed = new ArrayDeque<>();
    private final Deque<Step> left = new ArrayDeque<>();
    private final List<Step> done = new ArrayList<>();
    private final List<Refused> refused = new ArrayList<>();
    private int unchanged;

    private Bulk(Inboxes inboxes, Actor actor) {
        this.inboxes = inboxes;
        this.actor = actor;
    }

    /** Performs the whole dry run. Its result holds unless another user changes the tasks in the meantime. */
    public static Bulk dryRun(Inboxes inboxes, Actor actor, Request request) {
        Bulk bulk = of(inboxes, actor, request);
        while (bulk.unrehearsed() > 0) {
            bulk.rehearse();
        }
        return bulk;
    }

    /** Selects the tasks without validating them, so the caller can show dry run progress or cancel. */
    public static Bulk of(Inboxes inboxes, Actor actor, Request request) {
        Bulk bulk = new Bulk(inboxes, actor);
        inboxes.page(actor, request.filter(), Sort.URGENCY, 0, Integer.MAX_VALUE).rows().stream()
                .filter(row -> request.tasks().contains(row.task().id()) != request.all())
                .forEach(row -> bulk.plan(request, row));
        return bulk;
    }

    private void plan(Request request, Row row) {
        Act act = request.act();
        String to = act == Act.CLAIM ? row.standsFor().orElse(actor.personId()) : request.to();
        Tasks.Task task = row.task();
        String from = task.assignee().orElse("");
        boolean anothers = !from.isEmpty()
                && !from.equals(actor.personId())
                && !row.standsFor().equals(task.assignee());
        boolean overrules = act != Act.CLAIM && (actor.is(Role.SUPERVISOR) || actor.is(Role.ADMINISTRATOR));
        if (from.equals(to)) {
            unchanged++;
        } else if (anothers && !overrules) {
            refused.add(new Refused(task, new AlreadyDone("task.held", Map.of("by", from))));
        } else if (act == Act.REASSIGN && from.isEmpty() && !overrules) {
            refused.add(new Refused(task, new NotPermitted("task.delegate-unheld", Map.of())));
        } else {
            unrehearsed.add(new Step(task, new Move(task.id(), from, to)));
        }
    }

    /**
     * Validates the next move, if any.
     *
     * @throws EngineException if this node cannot validate it now; the move stays at the head of the queue
     */
    public void rehearse() {
        advance(unrehearsed, inboxes::rehearse, left);
    }

    /**
     * Executes the next move, if any. Task-specific rejections are collected instead of thrown.
     *
     * @throws EngineException if writes are unavailable or the outcome is unknown; the move stays at the head of the
     *     queue and may be retried
     */
    public void proceed() {
        advance(left, inboxes::move, done);
    }

    private void advance(Deque<Step> waiting, BiConsumer<Actor, Move> act, Collection<Step> passed) {
        Step step = waiting.peek();
        if (step == null) {
            return;
        }
        try {
            act.accept(actor, step.move());
            passed.add(step);
        } catch (AlreadyDone | NotPermitted | NotFound | InvalidInput | EngineException.Failed why) {
            refused.add(new Refused(step.task(), why));
        }
        waiting.remove();
    }

    /**
     * Returns an operation that reverses the executed moves. These are new commands with the same checks: a task that
     * has since been completed or reassigned, or that the user may no longer move, is rejected. The ledger retains both
     * operations.
     */
    public Bulk undo() {
        Bulk back = new Bulk(inboxes, actor);
        done.forEach(step -> back.left.add(new Step(step.task(), step.move().back())));
        return back;
    }

    /** Returns the number of moves that the dry run has yet to validate. */
    public int unrehearsed() {
        return unrehearsed.size();
    }

    /** Returns the number of moves still to be executed. */
    public int left() {
        return left.size();
    }

    public int done() {
        return done.size();
    }

    /** Returns the number of tasks that were already in the requested state. */
    public int unchanged() {
        return unchanged;
    }

    public List<Refused> refused() {
        return List.copyOf(refused);
    }

    /** Returns the total number of selected tasks. */
    public int total() {
        return unrehearsed.size() + left.size() + done.size() + unchanged + refused.size();
    }
}
