package org.chancery.engine.inbox;

import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.stream.Stream;
import org.chancery.engine.api.task.InboxService.Condition;
import org.chancery.engine.api.task.InboxService.Filter;
import org.chancery.engine.api.task.InboxService.Page;
import org.chancery.engine.api.task.InboxService.Row;
import org.chancery.engine.api.task.InboxService.Sort;
import org.chancery.engine.api.task.TaskIdSet;
import org.chancery.engine.inbox.IndexedTask.SegmentKey;

/** A filterable snapshot of the open tasks that one user can see. Not thread-safe. */
final class VisibleTasks {

    /**
     * @param mine whether the tasks are assigned to the user or a person they substitute for
     * @param onBehalfOf see {@link Row#onBehalfOf}
     */
    record VisibleSegment(TaskIndexSegment segment, boolean mine, Optional<String> onBehalfOf) {
        VisibleSegment with(TaskIndexSegment subset) {
            return new VisibleSegment(subset, mine, onBehalfOf);
        }
    }

    private record QueryKey(List<Condition> conditions, String search) {}

    private record RankedTask(IndexedTask indexed, Row row) {}

    private record RankedSegment(VisibleSegment visible, Row firstRow) {}

    private final List<VisibleSegment> segments;
    private final PersonalDataBlindIndex blindIndex;
    private final long now;

    /** Results by search text and conditions, which all counts on a view share. */
    private final Map<QueryKey, List<VisibleSegment>> resultCache = new HashMap<>();

    VisibleTasks(List<VisibleSegment> segments, PersonalDataBlindIndex blindIndex, Instant now) {
        this.segments = segments;
        this.blindIndex = blindIndex;
        this.now = now.toEpochMilli();
    }

    List<VisibleSegment> segments() {
        return segments;
    }

    int count(Filter filter) {
        return matching(filter)
                .mapToInt(visible -> visible.segment().tasks().size())
                .sum();
    }

    TaskIdSet ids(Filter filter) {
        return new TaskIdSet(
                matching(filter).map(visible -> visible.segment().ids()).toList());
    }

    /** Returns a page, sorting only as many tasks as are needed to reach its end. */
    Page page(Filter filter, Sort sort, int offset, int limit) {
        long wanted = Math.max(1, (long) offset + limit);
        Comparator<RankedTask> order = Comparator.comparing(RankedTask::row, sort.comparator());
        PriorityQueue<RankedTask> top = new PriorityQueue<>(order.reversed());
        boolean byUrgency = sort.equals(Sort.URGENCY);
        for (VisibleSegment visible : firstSegments(filter, sort, wanted)) {
            for (IndexedTask indexed : visible.segment().tasks()) {
                boolean full = top.size() >= wanted;
                if (full && byUrgency && indexed.isDefinitelyAfter(top.element().indexed(), now)) {
                    continue;
                }
                RankedTask ranked = new RankedTask(indexed, indexed.toRow(now, visible.onBehalfOf()));
                if (!full) {
                    top.add(ranked);
                } else if (order.compare(ranked, top.element()) < 0) {
                    top.remove();
                    top.add(ranked);
                }
            }
        }
        return new Page(
                top.stream()
                        .sorted(order)
                        .skip(offset)
                        .limit(limit)
                        .map(RankedTask::row)
                        .toList(),
                count(filter));
    }

    /** The first n rows can only be in the n segments whose own first rows come first. */
    private List<VisibleSegment> firstSegments(Filter filter, Sort sort, long rows) {
        return matching(filter)
                .filter(visible -> !visible.segment().tasks().isEmpty())
                .map(visible -> new RankedSegment(visible, visible.segment().firstRow(sort, now)))
                .sorted(Comparator.comparing(RankedSegment::firstRow, sort.comparator()))
                .limit(rows)
                .map(RankedSegment::visible)
                .toList();
    }

    private Stream<VisibleSegment> matching(Filter filter) {
        return resultCache.computeIfAbsent(new QueryKey(filter.conditions(), filter.search()), this::find).stream()
                .filter(visible -> matches(filter, visible))
                .map(visible -> filter.urgency()
                        .map(wanted -> visible.with(visible.segment().where(wanted, now)))
                        .orElse(visible));
    }

    private List<VisibleSegment> find(QueryKey query) {
        if (query.conditions().isEmpty() && query.search().isEmpty()) {
            return segments;
        }
        TaskSearchQuery search = new TaskSearchQuery(query.search(), blindIndex);
        return segments.stream()
                .map(visible -> visible.with(search.filter(visible.segment()).where(query.conditions())))
                .filter(visible -> !visible.segment().tasks().isEmpty())
                .toList();
    }

    private static boolean matches(Filter filter, VisibleSegment visible) {
        SegmentKey key = visible.segment().key();
        boolean unassigned = key.assignment().assignee().isEmpty();
        boolean assignmentMatches = switch (filter.whose()) {
            case TO_DO -> visible.mine() || unassigned;
            case MINE -> visible.mine();
            case GROUPS -> true;
            case UNASSIGNED -> unassigned;
        };
        return assignmentMatches
                && (filter.service().isEmpty() || filter.service().equals(key.service()))
                && (filter.step().isEmpty() || filter.step().equals(key.element()))
                && key.jurisdiction().startsWith(filter.jurisdiction());
    }
}
