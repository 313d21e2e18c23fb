package org.chancery.engine.api.task;

import java.util.AbstractSet;
import java.util.Collections;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * An immutable snapshot of the task ids in a list. It consists of parts that are shared between snapshots until one of
 * their tasks changes, so a list of 100,000 tasks is neither copied nor compared id by id.
 */
public final class TaskIdSet extends AbstractSet<String> {

    public static final TaskIdSet EMPTY = new TaskIdSet(List.of());

    private final List<Set<String>> parts;
    private final int size;

    /** @param parts immutable, disjoint sets */
    public TaskIdSet(List<Set<String>> parts) {
        this.parts = List.copyOf(parts);
        this.size = parts.stream().mapToInt(Set::size).sum();
    }

    /** Returns the union with another shard's ids. */
    public TaskIdSet union(TaskIdSet others) {
        return new TaskIdSet(
                Stream.concat(parts.stream(), others.parts.stream()).toList());
    }

    /** Returns the ids that are not in an earlier snapshot. */
    public Set<String> addedSince(TaskIdSet earlier) {
        Set<String> added = new HashSet<>();
        partsNotSharedWith(earlier).forEach(added::addAll);
        earlier.partsNotSharedWith(this).forEach(part -> part.forEach(added::remove));
        return added;
    }

    private Stream<Set<String>> partsNotSharedWith(TaskIdSet other) {
        Set<Set<String>> shared = Collections.newSetFromMap(new IdentityHashMap<>());
        shared.addAll(other.parts);
        return parts.stream().filter(part -> !shared.contains(part));
    }

    @Override
    public boolean contains(Object id) {
        return parts.stream().anyMatch(part -> part.contains(id));
    }

    @Override
    public Iterator<String> iterator() {
        return parts.stream().flatMap(Set::stream).iterator();
    }

    @Override
    public int size() {
        return size;
    }
}
