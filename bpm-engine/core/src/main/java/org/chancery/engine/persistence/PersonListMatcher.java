package org.chancery.engine.persistence;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.chancery.engine.api.json.JsonCodec;
import org.chancery.engine.persistence.PersonalFieldRepository.Decrypted;
import org.chancery.engine.spi.form.FormField;
import tools.jackson.databind.JsonNode;

/**
 * Assigns a slot, and thus a subject key, to each entry when a list of persons is resubmitted.
 *
 * <ol>
 *   <li>If a new and a stored entry both have an identifier ({@link FormField#identifies}), they match if and only if
 *       it is equal, regardless of other values.
 *   <li>Other entries match if they share a text value, no text field present in both differs, and neither matches
 *       another entry equally well.
 *   <li>An unmatched entry gets a slot that was never used.
 * </ol>
 * Two people therefore never share a key, but one person may get several if an identifier is corrected or a match is
 * ambiguous. The vacated slot stays among the case's fields, emptied and under its old key, so that an erasure also
 * finds the key of the earlier version.
 */
final class PersonListMatcher {

    private final Set<String> identifiers;
    private final List<JsonNode> rows;
    private final SortedMap<Integer, JsonNode> existing = new TreeMap<>();
    private final Map<Integer, Integer> rowBySlot = new HashMap<>();

    /**
     * A possible match between a submitted entry and a stored slot.
     *
     * @param shared the number of equal text values
     * @param sameFields whether both have exactly the same text fields
     */
    private record Match(int row, int slot, boolean identified, long shared, boolean sameFields) {

        private static final Comparator<Match> BY_STRENGTH =
                Comparator.comparingLong(Match::shared).thenComparing(Match::sameFields);

        boolean competesWith(Match other) {
            return !equals(other) && (row == other.row || slot == other.slot) && BY_STRENGTH.compare(this, other) >= 0;
        }
    }

    private PersonListMatcher(FormField list, List<JsonNode> rows, SortedMap<Integer, Decrypted> stored) {
        this.identifiers = list.items().stream()
                .filter(FormField::identifies)
                .map(FormField::key)
                .collect(Collectors.toSet());
        this.rows = rows;
        stored.forEach((slot, entry) -> entry.value()
                .filter(text -> !text.isEmpty())
                .ifPresent(text -> existing.put(slot, JsonCodec.parse(text))));
    }

    /**
     * @param rows the submitted JSON objects
     * @param stored the stored entries by slot, including removed (empty string) and erased ones
     * @return the entries by slot
     */
    static SortedMap<Integer, String> assignSlots(
            FormField list, List<JsonNode> rows, SortedMap<Integer, Decrypted> stored) {
        return new PersonListMatcher(list, rows, stored).assign(stored.isEmpty() ? 0 : stored.lastKey() + 1);
    }

    private SortedMap<Integer, String> assign(int firstNew) {
        List<Match> matches =
                existing.keySet().stream().flatMap(this::findMatches).toList();
        assignIdentified(matches.stream().filter(Match::identified).toList());
        assignUnambiguous(matches.stream()
                .filter(pair -> !pair.identified() && isUnassigned(pair))
                .toList());
        SortedMap<Integer, String> assigned = new TreeMap<>();
        rowBySlot.forEach((slot, row) -> assigned.put(slot, rows.get(row).toString()));
        int next = firstNew;
        for (int row = 0; row < rows.size(); row++) {
            if (!rowBySlot.containsValue(row)) {
                assigned.put(next++, rows.get(row).toString());
            }
        }
        return assigned;
    }

    /** Assigns matches by identifier. If a person is entered twice, the closer match gets the slot. */
    private void assignIdentified(List<Match> pairs) {
        for (Match pair : pairs.stream().sorted(Match.BY_STRENGTH.reversed()).toList()) {
            if (isUnassigned(pair)) {
                rowBySlot.put(pair.slot(), pair.row());
            }
        }
    }

    private void assignUnambiguous(List<Match> pairs) {
        for (Match pair : pairs) {
            if (pairs.stream().noneMatch(other -> other.competesWith(pair))) {
                rowBySlot.put(pair.slot(), pair.row());
            }
        }
    }

    private boolean isUnassigned(Match pair) {
        return !rowBySlot.containsKey(pair.slot()) && !rowBySlot.containsValue(pair.row());
    }

    private Stream<Match> findMatches(int slot) {
        return IntStream.range(0, rows.size()).boxed().flatMap(row -> match(row, slot).stream());
    }

    private Optional<Match> match(int row, int slot) {
        Map<String, String> submitted = texts(rows.get(row));
        Map<String, String> before = texts(existing.get(slot));
        List<String> commonKeys =
                submitted.keySet().stream().filter(before::containsKey).toList();
        long shared = commonKeys.stream()
                .filter(key -> submitted.get(key).equals(before.get(key)))
                .count();
        boolean sameFields = commonKeys.size() == submitted.size() && commonKeys.size() == before.size();
        List<String> decisive =
                commonKeys.stream().filter(identifiers::contains).toList();
        boolean same = decisive.isEmpty()
                ? shared > 0 && shared == commonKeys.size()
                : decisive.stream().allMatch(key -> submitted.get(key).equals(before.get(key)));
        return same ? Optional.of(new Match(row, slot, !decisive.isEmpty(), shared, sameFields)) : Optional.empty();
    }

    /** Returns the text values that distinguish people; equal shares or dates are not evidence of a match. */
    private static Map<String, String> texts(JsonNode entry) {
        Map<String, String> texts = new HashMap<>();
        for (Map.Entry<String, JsonNode> member : entry.properties()) {
            String text = member.getValue().asString("").strip();
            if (member.getValue().isString() && !text.isEmpty()) {
                texts.put(member.getKey(), text);
            }
        }
        return texts;
    }
}
