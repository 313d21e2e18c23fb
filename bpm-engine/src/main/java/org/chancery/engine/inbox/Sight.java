package org.chancery.engine.inbox;

import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.stream.Stream;
import org.chancery.engine.Inboxes.Condition;
import org.chancery.engine.Inboxes.Filter;
import org.chancery.engine.Inboxes.Page;
import org.chancery.engine.Inboxes.Row;
import org.chancery.engine.Inboxes.Sort;
import org.chancery.engine.TaskIds;
import org.chancery.engine.inbox.OpenTask.Kind;

/** A filterable snapshot of the open tasks that one user can see. Not thread-safe. */
final class Sight {

    /**
     * @param mine whether the tasks are assigned to the user or a person they substitute for
     * @param standsFor see {@link Row#standsFor}
     */
    record Seen(Pile pile, boolean mine, Optional<String> standsFor) {
        Seen with(Pile left) {
            return new Seen(left, mine, standsFor);
        }
    }

    private record Narrowing(List<Condition> conditions, String search) {}

    private record Placed(OpenTask open, Row row) {}

    private final List<Seen> piles;
    private final PersonMarks marks;
    private final long now;

    /** Results by search text and conditions, which all counts on a view share. */
    private final Map<Narrowing, List<Seen>> found = new HashMap<>();

    Sight(List<Seen> piles, PersonMarks marks, Instant now) {
        this.piles = piles;
        this.marks = marks;
        this.now = now.toEpochMilli();
    }

    List<Seen> piles() {
        return piles;
    }

    int count(Filter filter) {
        return left(filter).mapToInt(seen -> seen.pile().tasks().size()).sum();
    }

    TaskIds ids(Filter filter) {
        return new TaskIds(left(filter).map(seen -> seen.pile().ids()).toList());
    }

    /** Returns a page, sorting only as many tasks as are needed to reach its end. */
    Page page(Filter filter, Sort sort, int offset, int limit) {
        long wanted = Math.max(1, (long) offset + limit);
        Comparator<Placed> order = Comparator.comparing(Placed::row, sort.order());
        PriorityQueue<Placed> first = new PriorityQueue<>(order.reversed());
        boolean byUrgency = sort.equals(Sort.URGENCY);
        int total = 0;
        for (Seen seen : left(filter).toList()) {
            total += seen.pile().tasks().size();
            for (OpenTask open : seen.pile().tasks()) {
                boolean full = first.size() >= wanted;
                if (full && byUrgency && open.isSurelyAfter(first.element().open(), now)) {
                    continue;
                }
                Placed placed = new Placed(open, open.row(now, seen.standsFor()));
                if (!full) {
                    first.add(placed);
                } else if (order.compare(placed, first.element()) < 0) {
                    first.remove();
                    first.add(placed);
                }
            }
        }
        return new Page(
                first.stream()
                        .sorted(order)
                        .skip(offset)
                        .limit(limit)
                        .map(Placed::row)
                        .toList(),
                total);
    }

    private Stream<Seen> left(Filter filter) {
        return found.computeIfAbsent(new Narrowing(filter.conditions(), filter.search()), this::find).stream()
                .filter(seen -> fits(filter, seen))
                .map(seen -> filter.urgency()
                        .map(wanted -> seen.with(seen.pile().where(wanted, now)))
                        .orElse(seen));
    }

    private List<Seen> find(Narrowing narrowing) {
        if (narrowing.conditions().isEmpty() && narrowing.search().isEmpty()) {
            return piles;
        }
        Search search = new Search(narrowing.search(), marks);
        return piles.stream()
                .map(seen -> seen.with(search.in(seen.pile()).where(narrowing.conditions())))
                .filter(seen -> !seen.pile().tasks().isEmpty())
                .toList();
    }

    private static boolean fits(Filter filter, Seen seen) {
        Kind kind = seen.pile().kind();
        boolean free = kind.duty().holder().isEmpty();
        boolean whose = switch (filter.whose()) {
            case TO_DO -> seen.mine() || free;
            case MINE -> seen.mine();
            case GROUPS -> true;
            case UNASSIGNED -> free;
        };
        return whose
                && (filter.service().isEmpty() || filter.service().equals(kind.service()))
                && (filter.step().isEmpty() || filter.step().equals(kind.element()))
                && kind.jurisdiction().startsWith(filter.jurisdiction());
    }
}
