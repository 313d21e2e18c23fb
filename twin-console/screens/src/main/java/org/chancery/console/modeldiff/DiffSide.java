package org.chancery.console.modeldiff;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.chancery.engine.api.model.ModelFiles;
import org.chancery.engine.api.workbench.ModelDiffService.Change;

/**
 * One of the two revisions in a comparison.
 *
 * @param title the display name
 * @param texts the service's texts in the user's language
 */
record DiffSide(boolean earlier, String title, ModelFiles files, Map<String, String> texts) {

    /** Returns the changes that appear on this side. */
    List<Change> visibleChanges(List<Change> changes) {
        return changes.stream()
                .filter(change -> DiffMarker.of(change) != (earlier ? DiffMarker.ADDED : DiffMarker.REMOVED))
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
    Map<String, DiffMarker> marks(List<Change> changes) {
        Map<String, DiffMarker> marks = new LinkedHashMap<>();
        visibleChanges(changes).forEach(change -> marks.putIfAbsent(element(change), DiffMarker.of(change)));
        marks.remove("");
        return marks;
    }
}
