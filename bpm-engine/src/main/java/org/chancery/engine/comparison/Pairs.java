package org.chancery.engine.comparison;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Function;

/** Matches the items of an earlier revision to those of a later one. */
final class Pairs<T> {

    private final List<T> before;
    private final List<T> after;
    private final Map<T, T> later = new HashMap<>();
    private final Map<T, T> earlier = new HashMap<>();

    Pairs(Collection<T> before, Collection<T> after) {
        this.before = List.copyOf(before);
        this.after = List.copyOf(after);
    }

    /** Pairs unmatched items that have the same key, in order. An empty string never matches. */
    Pairs<T> by(Function<T, ?> key) {
        return by(key, key);
    }

    Pairs<T> by(Function<T, ?> earlierKey, Function<T, ?> laterKey) {
        Map<Object, Deque<T>> single = new HashMap<>();
        for (T was : removed()) {
            single.computeIfAbsent(earlierKey.apply(was), any -> new ArrayDeque<>())
                    .add(was);
        }
        single.remove("");
        for (T is : added()) {
            Deque<T> alike = single.get(laterKey.apply(is));
            if (alike != null && !alike.isEmpty()) {
                later.put(alike.getFirst(), is);
                earlier.put(is, alike.removeFirst());
            }
        }
        return this;
    }

    List<T> removed() {
        return before.stream().filter(was -> !later.containsKey(was)).toList();
    }

    List<T> added() {
        return after.stream().filter(is -> !earlier.containsKey(is)).toList();
    }

    /** Returns the item's match in the later revision, or null if it was removed. */
    T later(T was) {
        return later.get(was);
    }

    /** Returns the item's match in the earlier revision, or null if it was added. */
    T earlier(T is) {
        return earlier.get(is);
    }

    /** Visits each pair in the later revision's order. */
    void each(BiConsumer<T, T> pair) {
        after.stream().filter(earlier::containsKey).forEach(is -> pair.accept(earlier.get(is), is));
    }

    /**
     * Returns a minimal set of later items whose movement explains the new order.
     *
     * @param group maps a later item to the group within which its order matters; an empty string for none
     */
    Set<T> moved(Function<T, ?> group) {
        Map<T, Integer> places = new HashMap<>();
        for (int place = 0; place < before.size(); place++) {
            places.put(later.get(before.get(place)), place);
        }
        Map<Object, List<T>> groups = new HashMap<>();
        each((was, is) -> groups.computeIfAbsent(group.apply(is), any -> new ArrayList<>())
                .add(is));
        groups.remove("");
        Set<T> moved = new HashSet<>();
        groups.values().forEach(members -> moved.addAll(outOfOrder(members, places)));
        return moved;
    }

    /** Returns the members outside a longest increasing subsequence, found by patience sorting. */
    private Set<T> outOfOrder(List<T> members, Map<T, Integer> places) {
        TreeMap<Integer, T> ends = new TreeMap<>();
        Map<T, T> previous = new HashMap<>();
        for (T member : members) {
            int place = places.get(member);
            Map.Entry<Integer, T> lower = ends.lowerEntry(place);
            previous.put(member, lower == null ? null : lower.getValue());
            ends.tailMap(place, false).pollFirstEntry();
            ends.put(place, member);
        }
        Set<T> moved = new HashSet<>(members);
        for (T stays = ends.lastEntry().getValue(); stays != null; stays = previous.get(stays)) {
            moved.remove(stays);
        }
        return moved;
    }
}
