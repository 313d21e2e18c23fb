package org.chancery.engine.api.task;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.EngineException.AlreadyDone;
import org.chancery.engine.api.EngineException.NotFound;
import org.chancery.engine.api.EngineException.NotPermitted;
import org.chancery.engine.api.task.InboxService.Filter;
import org.chancery.engine.api.task.InboxService.Move;
import org.chancery.engine.api.task.InboxService.NextResult;
import org.chancery.engine.api.task.InboxService.Row;
import org.chancery.engine.api.task.InboxService.Scope;
import org.chancery.engine.api.task.InboxService.Sort;
import org.chancery.engine.api.task.InboxService.Urgency;

/** Implements {@link InboxService#claimNext} without locking: a caller that loses a claim tries the next task. */
final class NextTaskClaimer {

    private static final int BATCH_SIZE = 50;

    /**
     * Tasks currently being claimed in this JVM. Without this, twenty clerks would contend for the first task, then
     * nineteen for the second. It is only an optimisation; correctness does not depend on it.
     */
    private static final Set<String> BEING_CLAIMED = ConcurrentHashMap.newKeySet();

    private NextTaskClaimer() {}

    static Optional<NextResult> claimNext(InboxService inboxes, Actor actor, Filter filter, String except) {
        Filter claimable = filter.whose() == Scope.GROUPS ? filter.withScope(Scope.TO_DO, filter.urgency()) : filter;
        Set<String> seen = new HashSet<>(Set.of(except));
        int skipped = 0;
        while (true) {
            // Restart from the top each time, because the list may have changed.
            List<Row> rows = inboxes.page(actor, claimable, Sort.URGENCY, 0, seen.size() + BATCH_SIZE).rows().stream()
                    .filter(row -> row.urgency() != Urgency.SUSPENDED)
                    .filter(row -> !seen.contains(row.task().id()))
                    .toList();
            if (rows.isEmpty()) {
                return Optional.empty();
            }
            for (Row row : rows) {
                seen.add(row.task().id());
                String assignee = row.task().assignee().orElse("");
                boolean assigned = !assignee.isEmpty(); // these scopes never include a colleague's task
                String claimant = row.onBehalfOf().orElse(actor.personId());
                String id = row.task().id();
                if (assigned ? inboxes.canClaim(actor, id) : tryClaim(inboxes, actor, new Move(id, "", claimant))) {
                    return Optional.of(new NextResult(row, assigned, skipped));
                }
                skipped++;
            }
        }
    }

    private static boolean tryClaim(InboxService inboxes, Actor actor, Move move) {
        if (!BEING_CLAIMED.add(move.taskId())) {
            return false;
        }
        try {
            inboxes.move(actor, move);
            return true;
        } catch (AlreadyDone | NotPermitted | NotFound unavailable) {
            return false;
        } finally {
            BEING_CLAIMED.remove(move.taskId());
        }
    }
}
