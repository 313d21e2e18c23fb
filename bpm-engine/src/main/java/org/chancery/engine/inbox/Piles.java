package org.chancery.engine.inbox;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.chancery.engine.inbox.OpenTask.Kind;

/** The open tasks in memory, those of a kind together. Thread-safe; what it hands out never changes. */
final class Piles {

    /**
     * Tasks of one kind; never none.
     *
     * @param applicants hash codes of their applicants' person ids, which are read far quicker than the tasks
     */
    record Pile(Kind kind, List<OpenTask> tasks, int[] applicants) {

        Pile(Kind kind, List<OpenTask> tasks) {
            this(
                    kind,
                    tasks,
                    tasks.stream().mapToInt(open -> open.applicantHash).toArray());
        }

        /** False only if this person has filed none of their cases. */
        boolean mayBeOf(String personId) {
            int hash = personId.hashCode();
            for (int applicant : applicants) {
                if (applicant == hash) {
                    return true;
                }
            }
            return false;
        }
    }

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

    private final Map<Kind, Heap> byKind = new HashMap<>();
    private final Map<String, Heap> byTask = new HashMap<>();
    private final Map<String, List<String>> byCase = new HashMap<>();

    /** In one step, so that no task is seen twice, or not at all, on its way to another pile. */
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
        heap.handedOut = null;
        if (heap.tasks.isEmpty()) {
            byKind.remove(heap.kind);
        }
        List<String> others = byCase.get(number);
        others.remove(taskId);
        if (others.isEmpty()) {
            byCase.remove(number);
        }
    }

    private void add(Kind kind, OpenTask open) {
        Heap heap = byKind.computeIfAbsent(kind, Heap::new);
        heap.tasks.put(open.task.id(), open);
        heap.handedOut = null;
        byTask.put(open.task.id(), heap);
        byCase.computeIfAbsent(open.task.caseNumber(), number -> new ArrayList<>(1))
                .add(open.task.id());
    }

    synchronized void clear() {
        List.of(byKind, byTask, byCase).forEach(Map::clear);
    }

    synchronized int size() {
        return byTask.size();
    }

    synchronized List<Pile> all() {
        return byKind.values().stream().map(Heap::pile).toList();
    }

    /** Those of these tasks that are open, each as a pile of its own. */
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
