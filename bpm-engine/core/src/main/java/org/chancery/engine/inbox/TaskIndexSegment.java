package org.chancery.engine.inbox;

import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.chancery.engine.api.task.InboxService.Condition;
import org.chancery.engine.api.task.InboxService.Row;
import org.chancery.engine.api.task.InboxService.Sort;
import org.chancery.engine.api.task.InboxService.Urgency;
import org.chancery.engine.api.task.InboxService.Value;
import org.chancery.engine.api.value.TypedText;
import org.chancery.engine.inbox.IndexedTask.SegmentKey;

/**
 * An immutable group of tasks with the same key. Frequently queried values are computed once and stored contiguously,
 * which is many times faster than visiting 100,000 task objects. Thread-safe; a race at worst computes a value twice.
 */
final class TaskIndexSegment {

    private record CachedFilter(List<Condition> conditions, TaskIndexSegment matches) {}

    private record CachedSearch(String text, TaskIndexSegment matches) {}

    /** Results that are valid while no task's urgency changes. */
    private record UrgencyPartition(
            long from, long until, Map<Urgency, TaskIndexSegment> segments, Map<Sort, Row> firstRows) {}

    /** Bounds the cache, because a request can name any column. */
    private static final int MAX_CACHED_SORTS = 16;

    private final SegmentKey key;
    private final List<IndexedTask> tasks;
    private volatile int[] participants;
    private volatile int[] tokens;
    private volatile String texts;
    private volatile Set<String> ids;
    private volatile CachedFilter lastFilter;
    private volatile CachedSearch lastSearch;
    private volatile UrgencyPartition byUrgency;

    TaskIndexSegment(SegmentKey key, List<IndexedTask> tasks) {
        this.key = key;
        this.tasks = tasks;
    }

    SegmentKey key() {
        return key;
    }

    List<IndexedTask> tasks() {
        return tasks;
    }

    Set<String> ids() {
        if (ids == null) {
            ids = Set.of(tasks.stream().map(indexed -> indexed.task.id()).toArray(String[]::new));
        }
        return ids;
    }

    /** Returns {@code false} only if the person is the applicant or a party of none of the cases. */
    boolean mayHaveParticipant(String personId) {
        if (participants == null) {
            participants = tasks.stream()
                    .flatMap(indexed -> indexed.participants.stream())
                    .mapToInt(String::hashCode)
                    .toArray();
        }
        return contains(participants, personId.hashCode());
    }

    /**
     * Returns {@code false} only if no text or id, normalised by {@link TaskSearchQuery#normalized}, contains this
     * text.
     */
    boolean mayContainText(String normalized) {
        if (texts == null) {
            texts = tasks.stream().map(indexed -> indexed.texts).collect(Collectors.joining("\n"))
                    + TypedText.toSearchTerm(
                            tasks.stream().map(indexed -> indexed.task.id()).collect(Collectors.joining()));
        }
        return texts.contains(normalized);
    }

    /** Returns whether all tokens are computed, as {@link #containsToken} requires. */
    boolean hasTokens() {
        if (tokens == null && tasks.stream().allMatch(indexed -> indexed.blindTokens != null)) {
            tokens = tasks.stream()
                    .flatMapToInt(indexed -> Arrays.stream(indexed.blindTokens))
                    .toArray();
        }
        return tokens != null;
    }

    boolean containsToken(int token) {
        return hasTokens() && contains(tokens, token);
    }

    static boolean contains(int[] numbers, int wanted) {
        for (int number : numbers) {
            if (number == wanted) {
                return true;
            }
        }
        return false;
    }

    /** Returns the matching tasks; this same segment if all match. */
    TaskIndexSegment where(Predicate<IndexedTask> predicate) {
        List<IndexedTask> matches = tasks.stream().filter(predicate).toList();
        return matches.size() == tasks.size() ? this : new TaskIndexSegment(key, matches);
    }

    /** Caches the last result, because a view uses the same conditions for its rows, ids and counts. */
    TaskIndexSegment where(List<Condition> conditions) {
        if (conditions.isEmpty()) {
            return this;
        }
        CachedFilter cached = lastFilter;
        if (cached == null || !cached.conditions().equals(conditions)) {
            cached = new CachedFilter(
                    conditions,
                    where(conditions.stream()
                            .map(TaskIndexSegment::toPredicate)
                            .reduce(indexed -> true, Predicate::and)));
            lastFilter = cached;
        }
        return cached.matches();
    }

    /** Caches the last result of a search in the public texts, for the same reason. */
    TaskIndexSegment whereText(String text, Predicate<IndexedTask> predicate) {
        CachedSearch cached = lastSearch;
        if (cached == null || !cached.text().equals(text)) {
            cached = new CachedSearch(text, where(predicate));
            lastSearch = cached;
        }
        return cached.matches();
    }

    /** Caches the results until the urgency of a task changes. */
    TaskIndexSegment where(Urgency wanted, long nowMillis) {
        return partition(nowMillis).segments().get(wanted);
    }

    /** Returns the first row in this order. The segment must not be empty. */
    Row firstRow(Sort sort, long nowMillis) {
        Map<Sort, Row> cached = partition(nowMillis).firstRows();
        if (cached.size() > MAX_CACHED_SORTS) {
            cached.clear();
        }
        return cached.computeIfAbsent(
                sort,
                order -> tasks.stream()
                        .map(indexed -> indexed.toRow(nowMillis, Optional.empty()))
                        .min(order.comparator())
                        .orElseThrow());
    }

    private UrgencyPartition partition(long nowMillis) {
        UrgencyPartition cached = byUrgency;
        if (cached == null || nowMillis < cached.from() || nowMillis > cached.until()) {
            Map<Urgency, TaskIndexSegment> segments = new EnumMap<>(Urgency.class);
            for (Urgency urgency : Urgency.values()) {
                segments.put(urgency, where(indexed -> indexed.urgency(nowMillis) == urgency));
            }
            long until = tasks.stream()
                    .mapToLong(indexed -> indexed.urgencyStableUntil(nowMillis))
                    .reduce(Long.MAX_VALUE, Math::min);
            cached = new UrgencyPartition(nowMillis, until, segments, new ConcurrentHashMap<>());
            byUrgency = cached;
        }
        return cached;
    }

    private static Predicate<IndexedTask> toPredicate(Condition condition) {
        Value bound = Value.of(condition.value());
        return indexed -> {
            Value value = indexed.values.get(condition.column());
            // Text and numbers are not comparable.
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
