package org.chancery.features.city.twin.ngsi;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.chancery.features.city.twin.CityEntity;
import org.chancery.features.city.twin.CityVocabulary;
import org.chancery.features.city.twin.DeviceCommand;
import org.chancery.features.city.twin.SensorReading;
import org.chancery.features.city.twin.TwinEvent;
import org.chancery.features.city.twin.ngsi.NgsiSubscription.Trigger;

/**
 * A change to one entity, with enough data to send a notification after the read model has moved on.
 *
 * @param before the previous description; empty if the entity is new
 * @param after empty if the entity was deleted
 * @param events the readings of one message, or a stage of a command
 */
record EntityChange(Optional<CityEntity> before, Optional<CityEntity> after, List<TwinEvent> events) {

    CityEntity entity() {
        return after.or(() -> before).orElseThrow();
    }

    /** Returns the kind of change for each attribute. A reading is always an update, even if its value is unchanged. */
    Map<String, Trigger> changedAttributes() {
        Map<String, Trigger> changed = new HashMap<>();
        for (TwinEvent event : events) {
            if (event instanceof SensorReading reading) {
                changed.put(reading.attribute(), Trigger.ATTRIBUTE_UPDATED);
            } else if (event instanceof DeviceCommand command) {
                changed.put(NgsiVocabulary.desiredName(command.attribute()), Trigger.ATTRIBUTE_UPDATED);
            }
        }
        if (changed.containsKey(CityVocabulary.LONGITUDE) || changed.containsKey(CityVocabulary.LATITUDE)) {
            changed.put(CityVocabulary.LOCATION, Trigger.ATTRIBUTE_UPDATED);
        }
        if (events.isEmpty()) {
            Map<String, ?> old = before.map(CityEntity::attributes).orElse(Map.of());
            old.keySet().forEach(name -> changed.put(name, Trigger.ATTRIBUTE_DELETED));
            after.map(CityEntity::attributes).orElse(Map.of()).forEach((name, attribute) -> {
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
    boolean triggers(NgsiSubscription subscription) {
        if (after.isEmpty() && subscription.triggers().contains(Trigger.ENTITY_DELETED)
                || before.isEmpty() && subscription.triggers().contains(Trigger.ENTITY_CREATED)) {
            return true;
        }
        return changedAttributes().entrySet().stream()
                .anyMatch(it -> subscription.triggers().contains(it.getValue()) && subscription.watches(it.getKey()));
    }
}
