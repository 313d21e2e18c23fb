package org.chancery.engine.gate;

import java.util.List;
import java.util.Map;
import org.chancery.engine.api.EngineException.InvalidInput;
import org.chancery.engine.spi.sql.CommitRejectedException;

/**
 * Validates that a string can be stored in every database and row image. An unpaired surrogate has no UTF-8 encoding:
 * an in-memory database would store it but the ledger could not, and the audit would report tampering. PostgreSQL
 * cannot store the NUL character.
 */
public final class StorableTextValidator {

    private StorableTextValidator() {}

    /** @throws CommitRejectedException with {@link InvalidInput} as its reason; the statement did not run */
    public static String require(String text) throws CommitRejectedException {
        if (text != null && !isStorable(text)) {
            throw new CommitRejectedException(
                    new InvalidInput(List.of(new InvalidInput.Problem("", "field.characters", Map.of()))));
        }
        return text;
    }

    private static boolean isStorable(String text) {
        for (int i = 0, c; i < text.length(); i += Character.charCount(c)) {
            c = text.codePointAt(i);
            if (c == 0 || c >= Character.MIN_SURROGATE && c <= Character.MAX_SURROGATE) {
                return false;
            }
        }
        return true;
    }
}
