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

/** What the forms call a person: names, numbers, addresses. */
final class Names {

    private static final ObjectMapper JSON = new ObjectMapper();

    private Names() {}

    /** The texts of a field, or of an entry of a list. */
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
        } catch (JsonProcessingException e) { // its message quotes the entry
            throw new IllegalStateException("a list entry is not valid JSON");
        }
    }

    /** Whether a text holds one of them whole; case, width, spaces and punctuation do not matter. */
    static boolean standIn(String text, List<Kept> fields) {
        String searched = bare(text);
        return fields.stream()
                .flatMap(Names::of)
                .map(Names::bare)
                .anyMatch(name -> tells(name) && searched.contains(name));
    }

    /** Two ideographs are a name; three letters or digits, and what a check found, stand in any text. */
    private static boolean tells(String name) {
        int least = name.codePoints().anyMatch(Character::isIdeographic) ? 2 : 4;
        return name.length() >= least && !Set.of("true", "false").contains(name);
    }

    private static String bare(String text) {
        return Normalizer.normalize(text, Normalizer.Form.NFKC)
                .toLowerCase(Locale.ROOT)
                .replaceAll("[^\\p{L}\\p{N}]", "");
    }

    /** As these keys of fields stand, others last; entries of a list by their places. */
    static Comparator<Kept> inOrder(List<String> keys) {
        return Comparator.comparing(
                        (Kept field) -> keys.indexOf(FieldTable.field(field.field())), Integer::compareUnsigned)
                .thenComparing(field -> field.field().length())
                .thenComparing(Kept::field);
    }
}
