package org.chancery.twin.ngsi;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.chancery.twin.Entity;
import org.chancery.twin.Event;
import org.chancery.twin.Mirror;
import org.chancery.twin.Order;
import org.chancery.twin.Reading;

/**
 * Converts journal events to entity changes. It caches descriptions, because the read model is already updated when
 * listeners run. Values of personal devices produce no change, since even the timing would leak information.
 */
final class Changes {

    private final Mirror mirror;
    private final Map<String, Entity> described = new HashMap<>();

    /** The last change, to which further readings of the same message are added. */
    private Optional<Change> open = Optional.empty();

    Changes(Mirror mirror) {
        this.mirror = mirror;
    }

    void remember() {
        mirror.now().entities().forEach(entity -> described.put(entity.id(), entity));
    }

    /** @return the changes that are now complete */
    List<Change> after(Event event) {
        if (event instanceof Reading reading && !Portrait.counts(reading)) {
            return List.of();
        }
        if (event instanceof Reading reading
                && open.isPresent()
                && open.get().news().getFirst() instanceof Reading first
                && first.device().equals(reading.device())
                && first.at().equals(reading.at())) {
            open.get().news().add(reading);
            return List.of();
        }
        List<Change> complete = new ArrayList<>(rest());
        switch (event) {
            case Event.Described(Entity entity) ->
                complete.add(new Change(
                        Optional.ofNullable(described.put(entity.id(), entity)), Optional.of(entity), List.of()));
            case Event.Removed(String id)
            when described.containsKey(id) ->
                complete.add(new Change(Optional.of(described.remove(id)), Optional.empty(), List.of()));
            case Reading reading -> open = news(reading.device(), reading);
            case Order order -> open = news(order.device(), order);
            default -> {}
        }
        return complete;
    }

    /** Returns the pending change at the end of a batch of events. */
    List<Change> rest() {
        List<Change> rest = open.stream().toList();
        open = Optional.empty();
        return rest;
    }

    private Optional<Change> news(String device, Event event) {
        Optional<Entity> entity = Optional.ofNullable(described.get(device));
        return entity.filter(any -> !mirror.isPersonal(device))
                .map(any -> new Change(entity, entity, new ArrayList<>(List.of(event))));
    }
}
