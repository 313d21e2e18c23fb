package org.chancery.console.inbox;

import java.util.HashSet;
import java.util.Set;

/**
 * The selected tasks.
 *
 * @param all if true, all matching tasks on every page except {@code tasks}; otherwise only those
 */
record Selection(boolean all, Set<String> tasks) {

    static final Selection NONE = new Selection(false, Set.of());
    static final Selection ALL = new Selection(true, Set.of());

    Selection {
        tasks = Set.copyOf(tasks);
    }

    boolean has(String taskId) {
        return tasks.contains(taskId) != all;
    }

    Selection with(String taskId, boolean selected) {
        Set<String> changed = new HashSet<>(tasks);
        if (selected == all) {
            changed.remove(taskId);
        } else {
            changed.add(taskId);
        }
        return new Selection(all, changed);
    }

    int countAmong(Set<String> matching) {
        int named = (int) tasks.stream().filter(matching::contains).count();
        return all ? matching.size() - named : named;
    }
}
