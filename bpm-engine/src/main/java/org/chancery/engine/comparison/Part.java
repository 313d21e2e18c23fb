package org.chancery.engine.comparison;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/** An identifiable part of a model file, such as a step, flow, rule or field. Uses identity equality. */
final class Part {

    /** Properties whose relative order is known to be irrelevant. */
    private static final Set<String> UNORDERED = Set.of("camunda:property", "option", "option-label");

    final String id;
    final String kind;

    /** Null for the file's root part. */
    final Part parent;

    private final Map<String, List<Fact>> facts = new LinkedHashMap<>();

    Part(String id, String kind, Part parent) {
        this.id = id;
        this.kind = kind;
        this.parent = parent;
    }

    /** @param place the location within the part; properties at the same location are combined in order */
    void add(String place, Fact fact) {
        facts.computeIfAbsent(place, any -> new ArrayList<>()).add(fact);
    }

    /** Returns the display value at a path, or an empty string. */
    String get(String place) {
        return has(place) ? fact(place).shown() : "";
    }

    boolean has(String place) {
        return facts.containsKey(place);
    }

    /** Removes and returns the properties at a path, so that they can be compared separately. */
    List<Fact> take(String place) {
        return has(place) ? facts.remove(place) : List.of();
    }

    List<Fact> facts() {
        return facts.keySet().stream().map(this::fact).toList();
    }

    /** Returns whether all properties are cosmetic, ignoring those with the given names. */
    boolean isCosmetic(String... but) {
        return facts.values().stream()
                .flatMap(List::stream)
                .allMatch(fact -> fact.cosmetic() || List.of(but).contains(fact.term()));
    }

    List<Fact.Difference> differencesTo(Part later) {
        List<Fact.Difference> found = new ArrayList<>();
        for (String place : facts.keySet()) {
            Fact was = fact(place);
            Fact is = later.has(place) ? later.fact(place) : null;
            if (is == null || !was.exact().equals(is.exact())) {
                found.add(new Fact.Difference(was, is));
            }
        }
        later.facts.keySet().stream()
                .filter(place -> !has(place))
                .forEach(place -> found.add(new Fact.Difference(null, later.fact(place))));
        Map<String, List<String>> orders = later.orders(this);
        orders(later).forEach((term, was) -> {
            List<String> is = orders.getOrDefault(term, List.of());
            if (!was.equals(is)) {
                found.add(new Fact.Difference(order(was), order(is)));
            }
        });
        return found;
    }

    /** Returns the ordered qualifiers of the properties that both parts have, by property name. */
    private Map<String, List<String>> orders(Part other) {
        return facts.keySet().stream()
                .filter(other::has)
                .map(place -> facts.get(place).getFirst())
                .filter(fact -> !UNORDERED.contains(fact.term()))
                .collect(Collectors.groupingBy(
                        Fact::term, LinkedHashMap::new, Collectors.mapping(Fact::which, Collectors.toList())));
    }

    private static Fact order(List<String> which) {
        return Fact.of("order", String.join(", ", which), false);
    }

    private Fact fact(String place) {
        List<Fact> all = facts.get(place);
        if (all.size() == 1) {
            return all.getFirst();
        }
        return new Fact(
                all.getFirst().term(),
                all.getFirst().which(),
                joined(all, Fact::exact),
                joined(all, Fact::shown),
                all.stream().allMatch(Fact::cosmetic));
    }

    private static String joined(List<Fact> facts, Function<Fact, String> text) {
        return facts.stream().map(text).collect(Collectors.joining("; "));
    }
}
