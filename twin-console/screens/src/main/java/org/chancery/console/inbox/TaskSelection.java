package org.chancery.console.inbox;

import java.util.HashSet;
import java.util.Set;

/**
 * The selected tasks.
 *
 * @param all if true, all matching tasks on every page except {@code tasks}; otherwise only those
 */
record TaskSelection(boolean all, Set<String> tasks) {

    static final TaskSelection NONE = new TaskSelection(false, Set.of());
    static final TaskSelection ALL = new TaskSelection(true, Set.of());

    TaskSelection {
        tasks = Set.copyOf(tasks);
    }

    boolean contains(String taskId) {
        return tasks.contains(taskId) != all;
    }

    TaskSelection with(String taskId, boolean selected) {
        Set<String> changed = new HashSet<>(tasks);
        if (selected == all) {
            changed.remove(taskId);
        } else {
            changed.add(taskId);
        }
        return new TaskSelection(all, changed);
    }

    int countAmong(Set<String> matching) {
        int listed = (int) tasks.stream().filter(matching::contains).count();
        return all ? matching.size() - listed : listed;
    }
}
