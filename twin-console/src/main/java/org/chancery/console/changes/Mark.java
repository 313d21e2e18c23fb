package org.chancery.console.changes;

import java.util.Locale;
import org.chancery.console.diagram.DecisionTable.Tone;
import org.chancery.engine.Comparisons.Change;

/** The kind of change to an item between two revisions. */
enum Mark {
    ADDED(Tone.GOOD),
    REMOVED(Tone.BAD),
    CHANGED(Tone.WARNING);

    final Tone tone;

    Mark(Tone tone) {
        this.tone = tone;
    }

    static Mark of(Change change) {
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
    String key() {
        return "changes.mark." + code();
    }
}
