package org.chancery.features.registers;

import java.util.List;
import org.chancery.engine.api.value.CaseValueCodec;
import org.chancery.engine.api.value.CaseValues;

/**
 * What screens and API clients need to know about a register's field.
 *
 * @param label the label in the declaration
 * @param kind the type of its value, such as {@code TEXT} or {@code DATE}
 */
public record RegisterField(String key, String label, String kind, boolean personal) {

    /** Returns the fields in the order of their declaration. */
    public static List<RegisterField> of(RegisterDeclaration declaration) {
        return declaration.fields().stream()
                .map(field -> new RegisterField(
                        field.key(),
                        field.label().isBlank() ? field.key() : field.label(),
                        field.kind().name(),
                        field.personal()))
                .toList();
    }

    /** Converts an entry's value to JSON types. Times become ISO 8601 strings. */
    public static Object toJson(Object value) {
        return CaseValueCodec.toPlain(value);
    }

    /** Formats an entry's value without its type; empty for null. */
    public static String toText(Object value) {
        return CaseValues.toText(value);
    }
}
