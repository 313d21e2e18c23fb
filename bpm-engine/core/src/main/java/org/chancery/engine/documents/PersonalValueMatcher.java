package org.chancery.engine.documents;

import java.text.Normalizer;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;
import org.chancery.engine.api.json.JsonCodec;
import org.chancery.engine.persistence.PersonalFieldRepository;
import org.chancery.engine.persistence.PersonalFieldRepository.DecryptedRow;
import tools.jackson.databind.JsonNode;

/** Finds personal values from forms (names, numbers, addresses) in free text. */
final class PersonalValueMatcher {

    private PersonalValueMatcher() {}

    /** Returns the strings of a field or list entry. */
    static Stream<String> values(DecryptedRow field) {
        return field.decrypted().value().stream()
                .filter(value -> !value.isEmpty())
                .flatMap(value -> PersonalFieldRepository.isEntry(field.field()) ? members(value) : Stream.of(value));
    }

    private static Stream<String> members(String entry) {
        return JsonCodec.parse(entry).valueStream().filter(JsonNode::isString).map(node -> node.asString(""));
    }

    /** Returns whether the text contains a complete value, ignoring case, width, spaces and punctuation. */
    static boolean containsAny(String text, List<DecryptedRow> fields) {
        String searched = normalize(text);
        return fields.stream()
                .flatMap(PersonalValueMatcher::values)
                .map(PersonalValueMatcher::normalize)
                .anyMatch(name -> isIdentifying(name) && searched.contains(name));
    }

    /** Two ideographs can be a name, whereas three letters or digits, or a boolean, could occur in any text. */
    private static boolean isIdentifying(String name) {
        int minLength = name.codePoints().anyMatch(Character::isIdeographic) ? 2 : 4;
        return name.length() >= minLength && !Set.of("true", "false").contains(name);
    }

    private static String normalize(String text) {
        return Normalizer.normalize(text, Normalizer.Form.NFKC)
                .toLowerCase(Locale.ROOT)
                .replaceAll("[^\\p{L}\\p{N}]", "");
    }

    /** Sorts fields in the order of these keys, with unknown fields last and list entries by position. */
    static Comparator<DecryptedRow> formOrder(List<String> keys) {
        return Comparator.comparing(
                        (DecryptedRow field) -> keys.indexOf(PersonalFieldRepository.fieldKey(field.field())),
                        Integer::compareUnsigned)
                .thenComparing(field -> field.field().length())
                .thenComparing(DecryptedRow::field);
    }
}
