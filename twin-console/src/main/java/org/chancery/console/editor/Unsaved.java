package org.chancery.console.editor;

import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentSkipListMap;
import org.chancery.engine.ModelFiles;

/** One window's unsaved changes and the texts they are based on, so that it never silently overwrites other edits. */
final class Unsaved {

    /** Concurrent, because downloads read it from another thread. */
    private final SortedMap<String, String> written = new ConcurrentSkipListMap<>();

    private final SortedMap<String, String> seen = new TreeMap<>();

    Map<String, String> texts() {
        return new TreeMap<>(written);
    }

    /** Returns these files with the changes applied, and makes them the base of later changes. */
    ModelFiles upon(ModelFiles saved) {
        seen.keySet().retainAll(written.keySet());
        saved.texts().forEach((file, text) -> {
            if (!written.containsKey(file)) {
                seen.put(file, text);
            }
        });
        return saved.with(written);
    }

    void write(Map<String, String> changed) {
        written.putAll(changed);
    }

    void saved() {
        seen.putAll(written);
        written.clear();
    }

    void forget(String file) {
        written.remove(file);
    }

    boolean isBehind(ModelFiles saved) {
        return !seen.equals(saved.texts());
    }

    /** Returns the changed files that were also changed elsewhere, to different content. */
    Set<String> overtakenIn(ModelFiles saved) {
        Set<String> overtaken = new TreeSet<>(written.keySet());
        overtaken.removeIf(file -> {
            String there = saved.texts().get(file);
            return Objects.equals(there, seen.get(file)) || written.get(file).equals(there);
        });
        return overtaken;
    }
}
