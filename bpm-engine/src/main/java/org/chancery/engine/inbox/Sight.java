package org.chancery.engine.inbox;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import org.chancery.engine.Inboxes.Condition;
import org.chancery.engine.Inboxes.Filter;
import org.chancery.engine.Inboxes.Page;
import org.chancery.engine.Inboxes.Row;
import org.chancery.engine.Inboxes.Sort;
import org.chancery.engine.Inboxes.Value;
import org.chancery.engine.inbox.OpenTask.Kind;

/** The open tasks that one person sees at one moment, and what filters leave of them. For one thread. */
final class Sight {

    /**
     * @param mine whether this person holds them, or somebody they stand in for
     * @param standsFor see {@link Row#standsFor}
     */
    record Seen(Kind kind, List<OpenTask> tasks, boolean mine, Optional<String> standsFor) {}

    private record Narrowing(List<Condition> conditions, String search) {}

    private final List<Seen> piles;
    private final PersonMarks marks;
    private final long now;

    /** What each search and its conditions leave: the counts of a screen all ask for the same. */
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
        if (filter.urgency().isEmpty()) {
            return piles(filter).stream().mapToInt(pile -> pile.tasks().size()).sum();
        }
        int[] count = {0};
        each(filter, (pile, open) -> count[0]++);
        return count[0];
    }

    Set<String> ids(Filter filter) {
        List<String> ids = new ArrayList<>();
        each(filter, (pile, open) -> ids.add(open.task.id()));
        return Set.of(ids.toArray(String[]::new));
    }

    /** Only as many as reach to the page's end are kept in order. */
    Page page(Filter filter, Sort sort, int offset, int limit) {
        long wanted = Math.max(1, (long) offset + limit);
        Comparator<Row> order = sort.order();
        PriorityQueue<Row> first = new PriorityQueue<>(order.reversed());
        int[] total = {0};
        each(filter, (pile, open) -> {
            total[0]++;
            Row row = open.row(now, pile.standsFor());
            if (first.size() < wanted) {
                first.add(row);
            } else if (order.compare(row, first.element()) < 0) {
                first.remove();
                first.add(row);
            }
        });
        return new Page(first.stream().sorted(order).skip(offset).limit(limit).toList(), total[0]);
    }

    private void each(Filter filter, BiConsumer<Seen, OpenTask> match) {
        Predicate<OpenTask> fits = urgency(filter);
        for (Seen pile : piles(filter)) {
            for (OpenTask open : pile.tasks()) {
                if (fits.test(open)) {
                    match.accept(pile, open);
                }
            }
        }
    }

    /** What a filter leaves, urgency aside. */
    private List<Seen> piles(Filter filter) {
        return found.computeIfAbsent(new Narrowing(filter.conditions(), filter.search()), this::find).stream()
                .filter(pile -> fits(filter, pile))
                .toList();
    }

    private List<Seen> find(Narrowing narrowing) {
        if (narrowing.conditions().isEmpty() && narrowing.search().isEmpty()) {
            return piles;
        }
        Predicate<OpenTask> search = narrowing.conditions().stream()
                .map(Sight::holds)
                .reduce(new Search(narrowing.search(), marks), Predicate::and);
        return piles.stream()
                .map(pile -> new Seen(
                        pile.kind(), pile.tasks().stream().filter(search).toList(), pile.mine(), pile.standsFor()))
                .toList();
    }

    private static boolean fits(Filter filter, Seen pile) {
        Kind kind = pile.kind();
        boolean free = kind.duty().holder().isEmpty();
        boolean whose = switch (filter.whose()) {
            case TO_DO -> pile.mine() || free;
            case MINE -> pile.mine();
            case GROUPS -> true;
            case UNASSIGNED -> free;
        };
        return whose
                && (filter.service().isEmpty() || filter.service().equals(kind.service()))
                && (filter.step().isEmpty() || filter.step().equals(kind.element()))
                && kind.jurisdiction().startsWith(filter.jurisdiction());
    }

    private Predicate<OpenTask> urgency(Filter filter) {
        return filter.urgency()
                .<Predicate<OpenTask>>map(wanted -> open -> open.urgency(now) == wanted)
                .orElse(open -> true);
    }

    private static Predicate<OpenTask> holds(Condition condition) {
        Value bound = Value.of(condition.value());
        return open -> {
            Value value = open.values.get(condition.column());
            // A text is neither more nor less than a number.
            if (value == null || Double.isNaN(value.number()) != Double.isNaN(bound.number())) {
                return false;
            }
            return switch (condition.test()) {
                case IS -> value.text().equals(bound.text());
                case AT_LEAST -> value.compareTo(bound) >= 0;
                case AT_MOST -> value.compareTo(bound) <= 0;
            };
        };
    }
}
