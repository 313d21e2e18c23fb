package org.chancery.engine.inbox;

import java.util.List;
import org.chancery.engine.api.value.TypedText;

/** Matches a user's search text against tasks. */
final class TaskSearchQuery {

    private final String normalized;
    private final String asId;
    private final PersonalDataBlindIndex blindIndex;
    private final int token;

    TaskSearchQuery(String input, PersonalDataBlindIndex blindIndex) {
        this.normalized = TypedText.toSearchTerm(input);
        this.asId = input.replaceAll("[\\p{Z}\\p{Cc}\\p{Cf}]", "");
        this.blindIndex = blindIndex;
        this.token = blindIndex.token(normalized);
    }

    /** Returns the matching tasks of the segment. */
    TaskIndexSegment filter(TaskIndexSegment segment) {
        if (normalized.isEmpty()) {
            return segment;
        }
        blindIndex.index(segment);
        if (segment.containsToken(token)) {
            return segment.where(this::matches); // never cached, because an erasure must take effect at once
        }
        return segment.mayContainText(normalized)
                ? segment.whereText(normalized + "\n" + asId, this::matches)
                : new TaskIndexSegment(segment.key(), List.of());
    }

    private boolean matches(IndexedTask indexed) {
        return indexed.texts.contains(normalized)
                || indexed.task.id().equalsIgnoreCase(asId)
                || TaskIndexSegment.contains(indexed.blindTokens, token) && blindIndex.matches(indexed, normalized);
    }
}
