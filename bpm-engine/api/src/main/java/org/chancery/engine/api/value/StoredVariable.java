package org.chancery.engine.api.value;

import java.time.Instant;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A variable as a row of Operaton's tables holds it. A record commits to a withheld variable as {@code type:text}.
 *
 * @param type the serialiser's name
 */
public record StoredVariable(String type, String text) {

    public static final String DECIMAL = "decimal";
    public static final String TEMPORAL = "temporal";
    public static final String JSON = "json";

    /** The type of an encrypted variable. Its text is a commitment. */
    public static final String PERSONAL = "personal";

    /** Reads the columns {@code TEXT_} and {@code LONG_}, which may be null. */
    public static StoredVariable ofRow(Object type, @Nullable Object text, @Nullable Object number) {
        return new StoredVariable(type.toString(), Objects.toString(text == null ? number : text, ""));
    }

    /** Reverses {@link #toString}. */
    public static StoredVariable parse(String committed) {
        String[] parts = committed.split(":", 2);
        return new StoredVariable(parts[0], parts[1]);
    }

    public boolean isPersonal() {
        return type.equals(PERSONAL);
    }

    /** Returns the normalised value; {@code null} if it is encrypted. */
    public @Nullable Object value() {
        if (text.isEmpty() && !type.equals("string")) {
            return null;
        }
        return switch (type) {
            case "string" -> text;
            case "boolean" -> text.equals("1");
            case "short", "integer", "long", DECIMAL -> CaseValues.parse(ValueKind.NUMBER, text);
            case "date" -> CaseValues.normalize(Instant.ofEpochMilli(Long.parseLong(text)));
            case TEMPORAL, JSON -> CaseValueCodec.read(text);
            default -> null;
        };
    }

    @Override
    public String toString() {
        return type + ":" + text;
    }
}
