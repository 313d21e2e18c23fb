package org.chancery.console.changes;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.chancery.engine.Comparisons.Change;
import org.chancery.engine.ModelFiles;

/**
 * One of the two editions, as it is shown.
 *
 * @param title what people call it
 * @param texts the service's own, in the reader's language
 */
record Side(boolean earlier, String title, ModelFiles files, Map<String, String> texts) {

    /** Those that have a place on this side. */
    List<Change> own(List<Change> changes) {
        return changes.stream()
                .filter(change -> Mark.of(change) != (earlier ? Mark.ADDED : Mark.REMOVED))
                .toList();
    }

    String file(Change change) {
        return earlier ? String.valueOf(change.details().getOrDefault("wasFile", change.file())) : change.file();
    }

    String element(Change change) {
        return earlier
                ? String.valueOf(change.details().getOrDefault("wasElement", change.element()))
                : change.element();
    }

    /** Id to mark. */
    Map<String, Mark> marks(List<Change> changes) {
        Map<String, Mark> marks = new LinkedHashMap<>();
        own(changes).forEach(change -> marks.putIfAbsent(element(change), Mark.of(change)));
        marks.remove("");
        return marks;
    }
}
