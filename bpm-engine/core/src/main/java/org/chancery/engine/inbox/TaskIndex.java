package org.chancery.engine.inbox;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedSet;
import java.util.Set;
import org.chancery.engine.inbox.IndexedTask.SegmentKey;

/** The in-memory index of open tasks, grouped by key into non-empty segments. Thread-safe; results are immutable. */
final class TaskIndex {

    /** Limited, because a change to one task invalidates its whole segment. */
    private static final int MAX_SEGMENT_SIZE = 256;

    private static final class Bucket {
        private final SegmentKey key;
        private final Map<String, IndexedTask> tasks = new HashMap<>();
        private TaskIndexSegment snapshot;

        Bucket(SegmentKey key) {
            this.key = key;
        }

        TaskIndexSegment snapshot() {
            if (snapshot == null) {
                snapshot = new TaskIndexSegment(key, List.copyOf(tasks.values()));
            }
            return snapshot;
        }
    }

    private final Set<Bucket> buckets = new LinkedHashSet<>();
    private final Map<SegmentKey, SequencedSet<Bucket>> notFull = new HashMap<>();
    private final Map<String, Bucket> byTask = new HashMap<>();
    private final Map<String, List<String>> byCase = new HashMap<>();

    /** Replaces tasks atomically, so a task that changes segment is never duplicated or missed. */
    synchronized void replace(Collection<String> taskIds, List<TaskIndexSegment> found) {
        taskIds.forEach(this::remove);
        found.forEach(segment -> segment.tasks().forEach(indexed -> add(segment.key(), indexed)));
    }

    private void remove(String taskId) {
        Bucket bucket = byTask.remove(taskId);
        if (bucket == null) {
            return;
        }
        String number = bucket.tasks.remove(taskId).task.caseNumber();
        onChanged(bucket);
        List<String> others = byCase.get(number);
        others.remove(taskId);
        if (others.isEmpty()) {
            byCase.remove(number);
        }
    }

    private void add(SegmentKey key, IndexedTask indexed) {
        Bucket bucket = notFull.containsKey(key) ? notFull.get(key).getFirst() : new Bucket(key);
        bucket.tasks.put(indexed.task.id(), indexed);
        onChanged(bucket);
        byTask.put(indexed.task.id(), bucket);
        byCase.computeIfAbsent(indexed.task.caseNumber(), number -> new ArrayList<>(1))
                .add(indexed.task.id());
    }

    /** Updates the bookkeeping after a bucket has changed. */
    private void onChanged(Bucket bucket) {
        bucket.snapshot = null;
        SequencedSet<Bucket> available = notFull.computeIfAbsent(bucket.key, key -> new LinkedHashSet<>());
        int size = bucket.tasks.size();
        setMembership(buckets, bucket, size > 0);
        setMembership(available, bucket, size > 0 && size < MAX_SEGMENT_SIZE);
        if (available.isEmpty()) {
            notFull.remove(bucket.key);
        }
    }

    private static void setMembership(Set<Bucket> set, Bucket bucket, boolean member) {
        if (member) {
            set.add(bucket);
        } else {
            set.remove(bucket);
        }
    }

    synchronized void clear() {
        buckets.clear();
        List.of(notFull, byTask, byCase).forEach(Map::clear);
    }

    synchronized int size() {
        return byTask.size();
    }

    synchronized List<TaskIndexSegment> all() {
        return buckets.stream().map(Bucket::snapshot).toList();
    }

    /** Returns the open tasks among these, each in its own segment. */
    synchronized List<TaskIndexSegment> findByIds(Collection<String> taskIds) {
        return taskIds.stream()
                .filter(byTask::containsKey)
                .map(id -> new TaskIndexSegment(
                        byTask.get(id).key, List.of(byTask.get(id).tasks.get(id))))
                .toList();
    }

    synchronized List<String> findIdsByCase(String number) {
        return List.copyOf(byCase.getOrDefault(number, List.of()));
    }
}
