package org.chancery.engine.api.task;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.Actor.Role;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.EngineException.AlreadyDone;
import org.chancery.engine.api.EngineException.InvalidInput;
import org.chancery.engine.api.EngineException.NotFound;
import org.chancery.engine.api.EngineException.NotPermitted;
import org.chancery.engine.api.task.InboxService.Filter;
import org.chancery.engine.api.task.InboxService.Move;
import org.chancery.engine.api.task.InboxService.Row;
import org.chancery.engine.api.task.InboxService.Sort;

/**
 * Applies one action to many tasks. The dry run {@linkplain #validateNext validates} each move without changing
 * anything. {@link #executeNext} then executes the moves that passed, each as a separate command with its own record,
 * so one rejection does not block other tasks. To cancel, stop calling. Not thread-safe.
 */
public final class BulkTaskOperation {

    /** The action applied to each task. */
    public enum Action {
        CLAIM,
        RELEASE,
        REASSIGN
    }

    /**
     * @param to person id of the new assignee for {@link Action#REASSIGN}, otherwise empty
     * @param all true to select all tasks matching the filter except {@code tasks}; false to select only the matching
     *     ones in {@code tasks}
     */
    public record Request(Action action, String to, Filter filter, boolean all, Set<String> tasks) {
        public Request {
            tasks = Set.copyOf(tasks);
            if (to.isEmpty() == (action == Action.REASSIGN)) {
                throw new IllegalArgumentException(
                        "an assignee is required for a reassignment and not allowed for other actions");
            }
        }
    }

    /** A task that was left unchanged, with the error. */
    public record Rejection(UserTaskService.Task task, EngineException error) {}

    private record PlannedMove(UserTaskService.Task task, Move move) {}

    private final InboxService inboxes;
    private final Actor actor;
    private final Deque<PlannedMove> unvalidated = new ArrayDeque<>();
    private final Deque<PlannedMove> remaining = new ArrayDeque<>();
    private final List<PlannedMove> done = new ArrayList<>();
    private final List<Rejection> rejected = new ArrayList<>();
    private int unchanged;

    private BulkTaskOperation(InboxService inboxes, Actor actor) {
        this.inboxes = inboxes;
        this.actor = actor;
    }

    /** Performs the whole dry run. Its result holds unless another user changes the tasks in the meantime. */
    public static BulkTaskOperation dryRun(InboxService inboxes, Actor actor, Request request) {
        BulkTaskOperation bulk = of(inboxes, actor, request);
        while (bulk.unvalidated() > 0) {
            bulk.validateNext();
        }
        return bulk;
    }

    /** Selects the tasks without validating them, so the caller can show dry run progress or cancel. */
    public static BulkTaskOperation of(InboxService inboxes, Actor actor, Request request) {
        BulkTaskOperation bulk = new BulkTaskOperation(inboxes, actor);
        inboxes.page(actor, request.filter(), Sort.URGENCY, 0, Integer.MAX_VALUE).rows().stream()
                .filter(row -> request.tasks().contains(row.task().id()) != request.all())
                .forEach(row -> bulk.plan(request, row));
        return bulk;
    }

    private void plan(Request request, Row row) {
        Action action = request.action();
        String to = action == Action.CLAIM ? row.onBehalfOf().orElse(actor.personId()) : request.to();
        UserTaskService.Task task = row.task();
        String from = task.assignee().orElse("");
        boolean heldByOther = !from.isEmpty()
                && !from.equals(actor.personId())
                && !row.onBehalfOf().equals(task.assignee());
        boolean canOverride = action != Action.CLAIM && actor.hasAnyRole(Role.SUPERVISOR, Role.ADMINISTRATOR);
        if (from.equals(to)) {
            unchanged++;
        } else if (heldByOther && !canOverride) {
            rejected.add(new Rejection(task, new AlreadyDone("task.already-assigned", Map.of("by", from))));
        } else if (action == Action.REASSIGN && from.isEmpty() && !canOverride) {
            rejected.add(new Rejection(task, new NotPermitted("task.delegate-not-assignee", Map.of())));
        } else {
            unvalidated.add(new PlannedMove(task, new Move(task.id(), from, to)));
        }
    }

    /**
     * Validates the next move, if any.
     *
     * @throws EngineException if this node cannot validate it now; the move stays at the head of the queue
     */
    public void validateNext() {
        advance(unvalidated, inboxes::validateMove, remaining);
    }

    /**
     * Executes the next move, if any. Task-specific rejections are collected instead of thrown.
     *
     * @throws EngineException if writes are unavailable or the outcome is unknown; the move stays at the head of the
     *     queue and may be retried
     */
    public void executeNext() {
        advance(remaining, inboxes::move, done);
    }

    private void advance(Deque<PlannedMove> waiting, BiConsumer<Actor, Move> action, Collection<PlannedMove> passed) {
        PlannedMove step = waiting.peek();
        if (step == null) {
            return;
        }
        try {
            action.accept(actor, step.move());
            passed.add(step);
        } catch (AlreadyDone | NotPermitted | NotFound | InvalidInput | EngineException.Failed error) {
            rejected.add(new Rejection(step.task(), error));
        }
        waiting.remove();
    }

    /**
     * Returns an operation that reverses the executed moves. These are new commands with the same checks: a task that
     * has since been completed or reassigned, or that the user may no longer move, is rejected. The ledger retains both
     * operations.
     */
    public BulkTaskOperation undo() {
        BulkTaskOperation inverse = new BulkTaskOperation(inboxes, actor);
        done.forEach(step ->
                inverse.remaining.add(new PlannedMove(step.task(), step.move().reversed())));
        return inverse;
    }

    /** Returns the number of moves that the dry run has yet to validate. */
    public int unvalidated() {
        return unvalidated.size();
    }

    /** Returns the number of moves still to be executed. */
    public int remaining() {
        return remaining.size();
    }

    public int done() {
        return done.size();
    }

    /** Returns the number of tasks that were already in the requested state. */
    public int unchanged() {
        return unchanged;
    }

    public List<Rejection> rejected() {
        return List.copyOf(rejected);
    }

    /** Returns the total number of selected tasks. */
    public int total() {
        return unvalidated.size() + remaining.size() + done.size() + unchanged + rejected.size();
    }
}
