package org.chancery.engine.inbox;

import java.text.Normalizer;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/** Matches a user's search text against tasks. */
final class TaskSearchQuery {

    /** Spaces, dashes and the invisible characters that pasted text often contains. */
    private static final Pattern IGNORED_CHARACTERS = Pattern.compile("[\\p{Z}\\p{Pd}\\p{Cc}\\p{Cf}]");

    private final String normalized;
    private final String asId;
    private final PersonalDataBlindIndex blindIndex;
    private final int token;

    TaskSearchQuery(String input, PersonalDataBlindIndex blindIndex) {
        this.normalized = normalize(input);
        this.asId = input.replaceAll("[\\p{Z}\\p{Cc}\\p{Cf}]", "");
        this.blindIndex = blindIndex;
        this.token = blindIndex.token(normalized);
    }

    static String normalize(String text) {
        return IGNORED_CHARACTERS
                .matcher(Normalizer.normalize(text, Normalizer.Form.NFKC))
                .replaceAll("")
                .toLowerCase(Locale.ROOT);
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
