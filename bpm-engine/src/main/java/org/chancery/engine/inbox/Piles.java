package org.chancery.engine.inbox;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedSet;
import java.util.Set;
import org.chancery.engine.inbox.OpenTask.Kind;

/** The in-memory index of open tasks, grouped by key into non-empty segments. Thread-safe; results are immutable. */
final class Piles {

    /** Limited, because a change to one task invalidates its whole segment. */
    private static final int MOST = 256;

    private static final class Heap {
        private final Kind kind;
        private final Map<String, OpenTask> tasks = new HashMap<>();
        private Pile handedOut;

        Heap(Kind kind) {
            this.kind = kind;
        }

        Pile pile() {
            if (handedOut == null) {
                handedOut = new Pile(kind, List.copyOf(tasks.values()));
            }
            return handedOut;
        }
    }

    private final Set<Heap> heaps = new LinkedHashSet<>();
    private final Map<Kind, SequencedSet<Heap>> withRoom = new HashMap<>();
    private final Map<String, Heap> byTask = new HashMap<>();
    private final Map<String, List<String>> byCase = new HashMap<>();

    /** Replaces tasks atomically, so a task that changes segment is never duplicated or missed. */
    synchronized void replace(Collection<String> taskIds, List<Pile> found) {
        taskIds.forEach(this::remove);
        found.forEach(pile -> pile.tasks().forEach(open -> add(pile.kind(), open)));
    }

    private void remove(String taskId) {
        Heap heap = byTask.remove(taskId);
        if (heap == null) {
            return;
        }
        String number = heap.tasks.remove(taskId).task.caseNumber();
        note(heap);
        List<String> others = byCase.get(number);
        others.remove(taskId);
        if (others.isEmpty()) {
            byCase.remove(number);
        }
    }

    private void add(Kind kind, OpenTask open) {
        Heap heap = withRoom.containsKey(kind) ? withRoom.get(kind).getFirst() : new Heap(kind);
        heap.tasks.put(open.task.id(), open);
        note(heap);
        byTask.put(open.task.id(), heap);
        byCase.computeIfAbsent(open.task.caseNumber(), number -> new ArrayList<>(1))
                .add(open.task.id());
    }

    /** Updates the bookkeeping after a bucket has changed. */
    private void note(Heap heap) {
        heap.handedOut = null;
        SequencedSet<Heap> room = withRoom.computeIfAbsent(heap.kind, kind -> new LinkedHashSet<>());
        int size = heap.tasks.size();
        keep(heaps, heap, size > 0);
        keep(room, heap, size > 0 && size < MOST);
        if (room.isEmpty()) {
            withRoom.remove(heap.kind);
        }
    }

    private static void keep(Set<Heap> among, Heap heap, boolean kept) {
        if (kept) {
            among.add(heap);
        } else {
            among.remove(heap);
        }
    }

    synchronized void clear() {
        heaps.clear();
        List.of(withRoom, byTask, byCase).forEach(Map::clear);
    }

    synchronized int size() {
        return byTask.size();
    }

    synchronized List<Pile> all() {
        return heaps.stream().map(Heap::pile).toList();
    }

    /** Returns the open tasks among these, each in its own segment. */
    synchronized List<Pile> of(Collection<String> taskIds) {
        return taskIds.stream()
                .filter(byTask::containsKey)
                .map(id -> new Pile(
                        byTask.get(id).kind, List.of(byTask.get(id).tasks.get(id))))
                .toList();
    }

    synchronized List<String> idsOfCase(String number) {
        return List.copyOf(byCase.getOrDefault(number, List.of()));
    }
}
