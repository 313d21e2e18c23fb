package org.chancery.twin.state;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.stream.Stream;
import org.chancery.twin.Entity;
import org.chancery.twin.Event;
import org.chancery.twin.Fault;
import org.chancery.twin.Order;
import org.chancery.twin.Quality;
import org.chancery.twin.Reading;
import org.chancery.twin.State;

/**
 * The in-memory city state. Current and past states are both built only through {@link #apply}. One thread writes; any
 * may read.
 */
final class City implements State {

    private final ConcurrentSkipListMap<String, Entity> entities;
    private final Map<String, ConcurrentSkipListMap<String, Entity>> byType = new ConcurrentHashMap<>();

    /** The inner maps are immutable, so readers and copies can share them. */
    private final Map<String, Map<String, Reading>> reported = new ConcurrentHashMap<>();

    /** The newest command per attribute, plus older unfinished ones, in the order they were issued. */
    private final Map<String, List<Order>> orders = new ConcurrentHashMap<>();

    City() {
        entities = new ConcurrentSkipListMap<>();
    }

    /** Copies a state, which must not change during the copy. */
    City(City other) {
        entities = other.entities.clone();
        other.byType.forEach((type, all) -> byType.put(type, all.clone()));
        reported.putAll(other.reported);
        orders.putAll(other.orders);
    }

    void apply(Event event) {
        switch (event) {
            case Reading it when it.quality().verdict() != Quality.Verdict.REJECT -> report(it);
            case Order it -> orders.put(it.device(), with(orders.getOrDefault(it.device(), List.of()), it));
            case Event.Described it -> describe(it.entity());
            case Event.Removed it -> {
                Optional.ofNullable(entities.remove(it.id())).ifPresent(this::forgetType);
                reported.remove(it.id());
                orders.remove(it.id());
            }
            case Reading historyOnly -> {}
            case Fault historyOnly -> {}
            case Event.Kept historyOnly -> {}
        }
    }

    private void report(Reading reading) {
        Map<String, Reading> before = reported(reading.device());
        Reading known = before.get(reading.attribute());
        if (known == null || !reading.at().isBefore(known.at())) {
            Map<String, Reading> all = new TreeMap<>(before);
            all.put(reading.attribute(), reading);
            reported.put(reading.device(), Collections.unmodifiableMap(all));
        }
    }

    /** Adds or updates a command. An older command that finishes late does not replace a newer one. */
    private static List<Order> with(List<Order> before, Order order) {
        List<Order> all = new ArrayList<>(before);
        all.replaceAll(known -> known.id().equals(order.id()) ? order : known);
        if (!all.contains(order)) {
            all.add(order);
        }
        Map<String, Order> newest = newest(all);
        all.removeIf(one -> one.stage().isLast() && !one.equals(newest.get(one.attribute())));
        return all;
    }

    private static Map<String, Order> newest(List<Order> orders) {
        Map<String, Order> newest = new TreeMap<>();
        orders.forEach(order -> newest.put(order.attribute(), order));
        return Collections.unmodifiableMap(newest);
    }

    private void describe(Entity entity) {
        Entity before = entities.put(entity.id(), entity);
        byType.computeIfAbsent(entity.type(), type -> new ConcurrentSkipListMap<>())
                .put(entity.id(), entity);
        if (before != null && !before.type().equals(entity.type())) {
            forgetType(before);
        }
    }

    private void forgetType(Entity entity) {
        byType.computeIfPresent(entity.type(), (type, all) -> {
            all.remove(entity.id());
            return all.isEmpty() ? null : all;
        });
    }

    /** Returns the events that rebuild the entities. */
    List<Event> described() {
        return entities.values().stream().<Event>map(Event.Described::new).toList();
    }

    /** Returns the events that rebuild readings and commands. Readings are sorted by id, which compresses best. */
    List<Event> reportedAndDesired() {
        return Stream.<Event>concat(
                        new TreeMap<>(reported).values().stream().flatMap(all -> all.values().stream()),
                        orders.values().stream().flatMap(List::stream))
                .toList();
    }

    @Override
    public Optional<Entity> entity(String id) {
        return Optional.ofNullable(entities.get(id));
    }

    @Override
    public Collection<Entity> entities() {
        return Collections.unmodifiableCollection(entities.values());
    }

    @Override
    public Collection<Entity> ofType(String type) {
        Map<String, Entity> all = byType.get(type);
        return all == null ? List.of() : Collections.unmodifiableCollection(all.values());
    }

    @Override
    public Map<String, Reading> reported(String id) {
        return reported.getOrDefault(id, Map.of());
    }

    @Override
    public Map<String, Order> desired(String id) {
        List<Order> all = orders.get(id);
        return all == null ? Map.of() : newest(all);
    }
}
