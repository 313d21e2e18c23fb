package org.chancery.engine.papers;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.text.Normalizer;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;
import org.chancery.engine.casefile.FieldTable;
import org.chancery.engine.casefile.FieldTable.Kept;

/** Finds personal values from forms (names, numbers, addresses) in free text. */
final class Names {

    private static final ObjectMapper JSON = new ObjectMapper();

    private Names() {}

    /** Returns the strings of a field or list entry. */
    static Stream<String> of(Kept field) {
        return field.opened().value().stream()
                .filter(value -> !value.isEmpty())
                .flatMap(value -> FieldTable.isEntry(field.field()) ? members(value) : Stream.of(value));
    }

    private static Stream<String> members(String entry) {
        try {
            return JSON.readTree(entry)
                    .valueStream()
                    .filter(JsonNode::isTextual)
                    .map(JsonNode::asText);
        } catch (JsonProcessingException e) { // not chained, because its message quotes the entry
            throw new IllegalStateException("a list entry is not valid JSON");
        }
    }

    /** Returns whether the text contains a complete value, ignoring case, width, spaces and punctuation. */
    static boolean standIn(String text, List<Kept> fields) {
        String searched = bare(text);
        return fields.stream()
                .flatMap(Names::of)
                .map(Names::bare)
                .anyMatch(name -> tells(name) && searched.contains(name));
    }

    /** Two ideographs can be a name, whereas three letters or digits, or a boolean, could occur in any text. */
    private static boolean tells(String name) {
        int least = name.codePoints().anyMatch(Character::isIdeographic) ? 2 : 4;
        return name.length() >= least && !Set.of("true", "false").contains(name);
    }

    private static String bare(String text) {
        return Normalizer.normalize(text, Normalizer.Form.NFKC)
                .toLowerCase(Locale.ROOT)
                .replaceAll("[^\\p{L}\\p{N}]", "");
    }

    /** Sorts fields in the order of these keys, with unknown fields last and list entries by position. */
    static Comparator<Kept> inOrder(List<String> keys) {
        return Comparator.comparing(
                        (Kept field) -> keys.indexOf(FieldTable.field(field.field())), Integer::compareUnsigned)
                .thenComparing(field -> field.field().length())
                .thenComparing(Kept::field);
    }
}
