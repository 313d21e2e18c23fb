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
 * The same act on many tasks. Its dry run {@linkplain #rehearse rehearses} each move and changes nothing; {@link #proceed}
 * then does exactly the moves that passed, each as an act of its own with its own record, so that one refusal holds up no
 * other task. Whoever stops calling has stopped it. For one thread at a time.
 */
public final class Bulk {

    /** What is done to each task. */
    public enum Act {
        CLAIM,
        RELEASE,
        REASSIGN
    }

    /**
     * @param to person id of the new holder for {@link Act#REASSIGN}, else empty
     * @param all whether all that match the filter are meant, except {@code tasks}; or else only those of them
     */
    public record Request(Act act, String to, Filter filter, boolean all, Set<String> tasks) {
        public Request {
            tasks = Set.copyOf(tasks);
            if (to.isEmpty() == (act == Act.REASSIGN)) {
                throw new IllegalArgumentException("an assignee is required for a reassignment and not allowed for other actions");
            }
        }
    }

    /** A task that was left as it is, and why. */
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

    /** The whole dry run: what would be done, and what refused and why, if nobody else acts in between. */
    public static Bulk dryRun(Inboxes inboxes, Actor actor, Request request) {
        Bulk bulk = of(inboxes, actor, request);
        while (bulk.unrehearsed() > 0) {
            bulk.rehearse();
        }
        return bulk;
    }

    /** Finds the tasks, for a caller who wants to show the dry run's progress or to stop it. */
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
     * Asks the guards about the next move, if one is left.
     *
     * @throws EngineException if this node cannot tell at present; the move stays the next one
     */
    public void rehearse() {
        advance(unrehearsed, inboxes::rehearse, left);
    }

    /**
     * Does the next move, if one is left. A refusal that concerns this task is noted.
     *
     * @throws EngineException if nothing can be recorded at present, or the outcome is unknown; the move stays the next
     *     one, and may be repeated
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
     * The way back for what was done. These are new acts, which meet the same guards: what was completed or
     * moved on since, or is no longer this person's to move, is refused. The ledger keeps both.
     */
    public Bulk undo() {
        Bulk back = new Bulk(inboxes, actor);
        done.forEach(step -> back.left.add(new Step(step.task(), step.move().back())));
        return back;
    }

    /** Moves about which the dry run has still to ask. */
    public int unrehearsed() {
        return unrehearsed.size();
    }

    /** Moves that are still to be made. */
    public int left() {
        return left.size();
    }

    public int done() {
        return done.size();
    }

    /** Tasks that were as wanted already. */
    public int unchanged() {
        return unchanged;
    }

    public List<Refused> refused() {
        return List.copyOf(refused);
    }

    /** All tasks that it is about. */
    public int total() {
        return unrehearsed.size() + left.size() + done.size() + unchanged + refused.size();
    }
}
