package org.chancery.engine.casefile;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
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
import org.chancery.engine.casefile.FieldTable.Opened;
import org.chancery.engine.form.FormField;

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
final class PersonPlaces {

    private static final ObjectMapper JSON = new ObjectMapper();

    private final Set<String> identifiers;
    private final List<JsonNode> rows;
    private final SortedMap<Integer, JsonNode> held = new TreeMap<>();
    private final Map<Integer, Integer> rowAt = new HashMap<>();

    /**
     * A possible match between a submitted entry and a stored slot.
     *
     * @param shared the number of equal text values
     * @param whole whether both have exactly the same text fields
     */
    private record Likeness(int row, int place, boolean identified, long shared, boolean whole) {

        private static final Comparator<Likeness> BY_DEGREE =
                Comparator.comparingLong(Likeness::shared).thenComparing(Likeness::whole);

        boolean rivals(Likeness other) {
            return !equals(other) && (row == other.row || place == other.place) && BY_DEGREE.compare(this, other) >= 0;
        }
    }

    private PersonPlaces(FormField list, List<JsonNode> rows, SortedMap<Integer, Opened> kept) {
        this.identifiers = list.items().stream()
                .filter(FormField::identifies)
                .map(FormField::key)
                .collect(Collectors.toSet());
        this.rows = rows;
        kept.forEach((place, entry) ->
                entry.value().filter(text -> !text.isEmpty()).ifPresent(text -> held.put(place, read(text))));
    }

    /**
     * @param rows the submitted JSON objects
     * @param kept the stored entries by slot, including removed (empty string) and erased ones
     * @return the entries by slot
     */
    static SortedMap<Integer, String> of(FormField list, List<JsonNode> rows, SortedMap<Integer, Opened> kept) {
        return new PersonPlaces(list, rows, kept).placed(kept.isEmpty() ? 0 : kept.lastKey() + 1);
    }

    private SortedMap<Integer, String> placed(int firstNew) {
        List<Likeness> alike = held.keySet().stream().flatMap(this::alike).toList();
        placeIdentified(alike.stream().filter(Likeness::identified).toList());
        placeUnrivalled(alike.stream()
                .filter(pair -> !pair.identified() && isOpen(pair))
                .toList());
        SortedMap<Integer, String> placed = new TreeMap<>();
        rowAt.forEach((place, row) -> placed.put(place, rows.get(row).toString()));
        int next = firstNew;
        for (int row = 0; row < rows.size(); row++) {
            if (!rowAt.containsValue(row)) {
                placed.put(next++, rows.get(row).toString());
            }
        }
        return placed;
    }

    /** Assigns matches by identifier. If a person is entered twice, the closer match gets the slot. */
    private void placeIdentified(List<Likeness> pairs) {
        for (Likeness pair :
                pairs.stream().sorted(Likeness.BY_DEGREE.reversed()).toList()) {
            if (isOpen(pair)) {
                rowAt.put(pair.place(), pair.row());
            }
        }
    }

    private void placeUnrivalled(List<Likeness> pairs) {
        for (Likeness pair : pairs) {
            if (pairs.stream().noneMatch(other -> other.rivals(pair))) {
                rowAt.put(pair.place(), pair.row());
            }
        }
    }

    private boolean isOpen(Likeness pair) {
        return !rowAt.containsKey(pair.place()) && !rowAt.containsValue(pair.row());
    }

    private Stream<Likeness> alike(int place) {
        return IntStream.range(0, rows.size()).boxed().flatMap(row -> alike(row, place).stream());
    }

    private Optional<Likeness> alike(int row, int place) {
        Map<String, String> now = texts(rows.get(row));
        Map<String, String> before = texts(held.get(place));
        List<String> both = now.keySet().stream().filter(before::containsKey).toList();
        long shared = both.stream()
                .filter(key -> now.get(key).equals(before.get(key)))
                .count();
        boolean whole = both.size() == now.size() && both.size() == before.size();
        List<String> decisive = both.stream().filter(identifiers::contains).toList();
        boolean same = decisive.isEmpty()
                ? shared > 0 && shared == both.size()
                : decisive.stream().allMatch(key -> now.get(key).equals(before.get(key)));
        return same ? Optional.of(new Likeness(row, place, !decisive.isEmpty(), shared, whole)) : Optional.empty();
    }

    /** Returns the text values that distinguish people; equal shares or dates are not evidence of a match. */
    private static Map<String, String> texts(JsonNode entry) {
        Map<String, String> texts = new HashMap<>();
        for (Map.Entry<String, JsonNode> member : entry.properties()) {
            String text = member.getValue().asText("").strip();
            if (member.getValue().isTextual() && !text.isEmpty()) {
                texts.put(member.getKey(), text);
            }
        }
        return texts;
    }

    private static JsonNode read(String text) {
        try {
            return JSON.readTree(text);
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("a stored list entry is not valid JSON", e);
        }
    }
}
