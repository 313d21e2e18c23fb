package org.chancery.console.modeldiff;

import java.util.Locale;
import org.chancery.console.diagram.DecisionTableViewer.Tone;
import org.chancery.engine.api.workbench.ModelDiffService.Change;

/** The kind of change to an item between two revisions. */
enum DiffMarker {
    ADDED(Tone.GOOD),
    REMOVED(Tone.BAD),
    CHANGED(Tone.WARNING);

    final Tone tone;

    DiffMarker(Tone tone) {
        this.tone = tone;
    }

    static DiffMarker of(Change change) {
        return switch (change.code()) {
            case "change.added", "change.put-in" -> ADDED;
            case "change.removed", "change.taken-out" -> REMOVED;
            default -> CHANGED;
        };
    }

    String code() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Returns the message key of the label. */
    String messageKey() {
        return "changes.mark." + code();
    }
}
