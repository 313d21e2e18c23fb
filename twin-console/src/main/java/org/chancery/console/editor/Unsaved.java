package org.chancery.console.editor;

import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentSkipListMap;
import org.chancery.engine.ModelFiles;

/** What one window has changed and not yet saved, and upon which texts: so it never undoes another's work unasked. */
final class Unsaved {

    /** A download reads it from another thread. */
    private final SortedMap<String, String> written = new ConcurrentSkipListMap<>();

    private final SortedMap<String, String> seen = new TreeMap<>();

    Map<String, String> texts() {
        return new TreeMap<>(written);
    }

    /** These files with the changes; later changes are taken to be made upon them. */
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

    /** The changed files that somebody else has changed too, and otherwise. */
    Set<String> overtakenIn(ModelFiles saved) {
        Set<String> overtaken = new TreeSet<>(written.keySet());
        overtaken.removeIf(file -> {
            String there = saved.texts().get(file);
            return Objects.equals(there, seen.get(file)) || written.get(file).equals(there);
        });
        return overtaken;
    }
}
