package org.chancery.twin.ngsi;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.chancery.twin.Entity;
import org.chancery.twin.Event;
import org.chancery.twin.Order;
import org.chancery.twin.Reading;
import org.chancery.twin.Terms;
import org.chancery.twin.ngsi.Subscription.Trigger;

/**
 * A change to one entity, with enough data to send a notification after the read model has moved on.
 *
 * @param before the previous description; empty if the entity is new
 * @param after empty if the entity was deleted
 * @param news the readings of one message, or a stage of a command
 */
record Change(Optional<Entity> before, Optional<Entity> after, List<Event> news) {

    Entity entity() {
        return after.or(() -> before).orElseThrow();
    }

    /** Returns the kind of change for each attribute. A reading is always an update, even if its value is unchanged. */
    Map<String, Trigger> attributes() {
        Map<String, Trigger> changed = new HashMap<>();
        for (Event event : news) {
            if (event instanceof Reading reading) {
                changed.put(reading.attribute(), Trigger.ATTRIBUTE_UPDATED);
            } else if (event instanceof Order order) {
                changed.put(Vocabulary.desired(order.attribute()), Trigger.ATTRIBUTE_UPDATED);
            }
        }
        if (changed.containsKey(Terms.LONGITUDE) || changed.containsKey(Terms.LATITUDE)) {
            changed.put(Terms.LOCATION, Trigger.ATTRIBUTE_UPDATED);
        }
        if (news.isEmpty()) {
            Map<String, ?> old = before.map(Entity::attributes).orElse(Map.of());
            old.keySet().forEach(name -> changed.put(name, Trigger.ATTRIBUTE_DELETED));
            after.map(Entity::attributes).orElse(Map.of()).forEach((name, attribute) -> {
                if (attribute.equals(old.get(name))) {
                    changed.remove(name);
                } else {
                    changed.put(name, old.containsKey(name) ? Trigger.ATTRIBUTE_UPDATED : Trigger.ATTRIBUTE_CREATED);
                }
            });
        }
        return changed;
    }

    /** Returns whether this change triggers the subscription (5.8.6). */
    boolean triggers(Subscription subscription) {
        if (after.isEmpty() && subscription.triggers().contains(Trigger.ENTITY_DELETED)
                || before.isEmpty() && subscription.triggers().contains(Trigger.ENTITY_CREATED)) {
            return true;
        }
        return attributes().entrySet().stream()
                .anyMatch(it -> subscription.triggers().contains(it.getValue()) && subscription.watches(it.getKey()));
    }
}
