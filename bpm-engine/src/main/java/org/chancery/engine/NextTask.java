package org.chancery.engine;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.chancery.engine.EngineException.AlreadyDone;
import org.chancery.engine.EngineException.NotFound;
import org.chancery.engine.EngineException.NotPermitted;
import org.chancery.engine.Inboxes.Filter;
import org.chancery.engine.Inboxes.Move;
import org.chancery.engine.Inboxes.Next;
import org.chancery.engine.Inboxes.Row;
import org.chancery.engine.Inboxes.Sort;
import org.chancery.engine.Inboxes.Urgency;
import org.chancery.engine.Inboxes.Whose;

/** Implements {@link Inboxes#next} without locking: a caller that loses a claim tries the next task. */
final class NextTask {

    private static final int AT_ONCE = 50;

    /**
     * Tasks currently being claimed in this JVM. Without this, twenty clerks would contend for the first task, then
     * nineteen for the second. It is only an optimisation; correctness does not depend on it.
     */
    private static final Set<String> BEING_CLAIMED = ConcurrentHashMap.newKeySet();

    private NextTask() {}

    static Optional<Next> take(Inboxes inboxes, Actor actor, Filter filter, String except) {
        Filter takeable = filter.whose() == Whose.GROUPS ? filter.listing(Whose.TO_DO, filter.urgency()) : filter;
        Set<String> seen = new HashSet<>(Set.of(except));
        int passed = 0;
        while (true) {
            // Restart from the top each time, because the list may have changed.
            List<Row> rows = inboxes.page(actor, takeable, Sort.URGENCY, 0, seen.size() + AT_ONCE).rows().stream()
                    .filter(row -> row.urgency() != Urgency.SUSPENDED)
                    .filter(row -> !seen.contains(row.task().id()))
                    .toList();
            if (rows.isEmpty()) {
                return Optional.empty();
            }
            for (Row row : rows) {
                seen.add(row.task().id());
                String holder = row.task().assignee().orElse("");
                boolean held = !holder.isEmpty(); // these scopes never include a colleague's task
                String taker = row.standsFor().orElse(actor.personId());
                String id = row.task().id();
                if (held ? inboxes.mayTake(actor, id) : claimed(inboxes, actor, new Move(id, "", taker))) {
                    return Optional.of(new Next(row, held, passed));
                }
                passed++;
            }
        }
    }

    private static boolean claimed(Inboxes inboxes, Actor actor, Move move) {
        if (!BEING_CLAIMED.add(move.taskId())) {
            return false;
        }
        try {
            inboxes.move(actor, move);
            return true;
        } catch (AlreadyDone | NotPermitted | NotFound anothers) {
            return false;
        } finally {
            BEING_CLAIMED.remove(move.taskId());
        }
    }
}
