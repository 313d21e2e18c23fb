package org.chancery.console.changes;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.chancery.engine.Comparisons.Change;
import org.chancery.engine.ModelFiles;

/**
 * One of the two revisions in a comparison.
 *
 * @param title the display name
 * @param texts the service's texts in the user's language
 */
record Side(boolean earlier, String title, ModelFiles files, Map<String, String> texts) {

    /** Returns the changes that appear on this side. */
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

    /** Returns the markers by element id. */
    Map<String, Mark> marks(List<Change> changes) {
        Map<String, Mark> marks = new LinkedHashMap<>();
        own(changes).forEach(change -> marks.putIfAbsent(element(change), Mark.of(change)));
        marks.remove("");
        return marks;
    }
}
