package org.chancery.features.registers.engine;

import java.util.Locale;

/** What a task does with an entry. */
enum RegisterOperation {
    FIND,
    CREATE,
    UPDATE,
    CORRECT,
    CLOSE,
    HOLD,
    RELEASE,
    ISSUE;

    /** Returns the name of its task template, such as {@code findEntry}. */
    String template() {
        return this == ISSUE ? "issueDocument" : name().toLowerCase(Locale.ROOT) + "Entry";
    }
}
