package org.chancery.features.city.twin.ngsi;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.chancery.features.city.twin.CityDomain;
import org.chancery.features.city.twin.CityEntity;
import org.chancery.features.city.twin.DeviceCommand;
import org.chancery.features.city.twin.SensorReading;
import org.chancery.features.city.twin.TwinEvent;
import org.chancery.features.city.twin.TwinReadModel;

/**
 * Converts journal events to entity changes. It caches descriptions, because the read model is already updated when
 * listeners run. Values of personal devices produce no change, since even the timing would leak information.
 */
final class EntityChangeTracker {

    private final TwinReadModel readModel;
    private final Map<String, CityEntity> entities = new HashMap<>();

    /** The last change, to which further readings of the same message are added. */
    private Optional<EntityChange> pending = Optional.empty();

    EntityChangeTracker(TwinReadModel readModel) {
        this.readModel = readModel;
    }

    void loadEntities() {
        readModel.now().entities().forEach(entity -> entities.put(entity.id(), entity));
    }

    /** @return the changes that are now complete */
    List<EntityChange> accept(TwinEvent event) {
        if (event instanceof SensorReading reading && !NgsiEntityView.isVisible(reading)) {
            return List.of();
        }
        if (event instanceof SensorReading reading
                && pending.isPresent()
                && pending.get().events().getFirst() instanceof SensorReading first
                && first.device().equals(reading.device())
                && first.at().equals(reading.at())) {
            pending.get().events().add(reading);
            return List.of();
        }
        List<EntityChange> complete = new ArrayList<>(flush());
        switch (event) {
            case TwinEvent.EntityUpserted(CityEntity entity) ->
                complete.add(new EntityChange(
                        Optional.ofNullable(entities.put(entity.id(), entity)), Optional.of(entity), List.of()));
            case TwinEvent.EntityRemoved(String id)
            when entities.containsKey(id) ->
                complete.add(new EntityChange(Optional.of(entities.remove(id)), Optional.empty(), List.of()));
            case SensorReading reading -> pending = startChange(reading.device(), reading);
            case DeviceCommand command -> pending = startChange(command.device(), command);
            default -> {}
        }
        return complete;
    }

    /** Returns the pending change at the end of a batch of events. */
    List<EntityChange> flush() {
        List<EntityChange> flushed = pending.stream().toList();
        pending = Optional.empty();
        return flushed;
    }

    private Optional<EntityChange> startChange(String device, TwinEvent event) {
        Optional<CityEntity> entity = Optional.ofNullable(entities.get(device));
        return entity.filter(_ -> !readModel.isPersonal(device))
                // the write that gave these readings was a change itself
                .filter(known -> !readModel.now().domains().isFrom(known.type(), CityDomain.Source.NGSI_LD))
                .map(_ -> new EntityChange(entity, entity, new ArrayList<>(List.of(event))));
    }
}
