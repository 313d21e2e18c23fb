package org.chancery.console.editor;

import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentSkipListMap;
import org.chancery.engine.api.model.ModelFiles;

/** One window's unsaved changes and the texts they are based on, so that it never silently overwrites other edits. */
final class UnsavedChanges {

    /** Concurrent, because downloads read it from another thread. */
    private final SortedMap<String, String> pending = new ConcurrentSkipListMap<>();

    private final SortedMap<String, String> base = new TreeMap<>();

    Map<String, String> files() {
        return new TreeMap<>(pending);
    }

    /** Returns these files with the changes applied, and makes them the base of later changes. */
    ModelFiles rebase(ModelFiles saved) {
        base.keySet().retainAll(pending.keySet());
        saved.texts().forEach((file, text) -> {
            if (!pending.containsKey(file)) {
                base.put(file, text);
            }
        });
        return saved.with(pending);
    }

    void putAll(Map<String, String> changed) {
        pending.putAll(changed);
    }

    void markSaved() {
        base.putAll(pending);
        pending.clear();
    }

    void discard(String file) {
        pending.remove(file);
    }

    boolean isStale(ModelFiles saved) {
        return !base.equals(saved.texts());
    }

    /** Returns the changed files that were also changed elsewhere, to different content. */
    Set<String> findConflicts(ModelFiles saved) {
        Set<String> conflicts = new TreeSet<>(pending.keySet());
        conflicts.removeIf(file -> {
            String savedText = saved.texts().get(file);
            return Objects.equals(savedText, base.get(file))
                    || pending.get(file).equals(savedText);
        });
        return conflicts;
    }
}
