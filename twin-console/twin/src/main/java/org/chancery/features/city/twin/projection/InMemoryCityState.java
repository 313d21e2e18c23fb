package org.chancery.features.city.twin.projection;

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
import org.chancery.features.city.twin.CityEntity;
import org.chancery.features.city.twin.CityState;
import org.chancery.features.city.twin.DeviceCommand;
import org.chancery.features.city.twin.IngestFault;
import org.chancery.features.city.twin.ReadingQuality;
import org.chancery.features.city.twin.SensorReading;
import org.chancery.features.city.twin.TwinEvent;

/**
 * The in-memory city state. Current and past states are both built only through {@link #apply}. One thread writes; any
 * may read.
 */
final class InMemoryCityState implements CityState {

    private final ConcurrentSkipListMap<String, CityEntity> entities;
    private final Map<String, ConcurrentSkipListMap<String, CityEntity>> byType = new ConcurrentHashMap<>();

    /** The inner maps are immutable, so readers and copies can share them. */
    private final Map<String, Map<String, SensorReading>> reported = new ConcurrentHashMap<>();

    /** The newest command per attribute, plus older unfinished ones, in the order they were issued. */
    private final Map<String, List<DeviceCommand>> commands = new ConcurrentHashMap<>();

    InMemoryCityState() {
        entities = new ConcurrentSkipListMap<>();
    }

    /** Copies a state, which must not change during the copy. */
    InMemoryCityState(InMemoryCityState other) {
        // Not clone(): the clone of an emptied ConcurrentSkipListMap shares its head node with the original.
        entities = new ConcurrentSkipListMap<>(other.entities);
        other.byType.forEach((type, all) -> byType.put(type, new ConcurrentSkipListMap<>(all)));
        reported.putAll(other.reported);
        commands.putAll(other.commands);
    }

    void apply(TwinEvent event) {
        switch (event) {
            case SensorReading it when it.quality().verdict() != ReadingQuality.Verdict.REJECT -> applyReading(it);
            case DeviceCommand it ->
                commands.put(it.device(), mergeCommand(commands.getOrDefault(it.device(), List.of()), it));
            case TwinEvent.EntityUpserted it -> upsert(it.entity());
            case TwinEvent.EntityRemoved it -> {
                Optional.ofNullable(entities.remove(it.id())).ifPresent(this::removeFromTypeIndex);
                reported.remove(it.id());
                commands.remove(it.id());
            }
            case SensorReading historyOnly -> {}
            case IngestFault historyOnly -> {}
            case TwinEvent.DocumentStored historyOnly -> {}
        }
    }

    private void applyReading(SensorReading reading) {
        Map<String, SensorReading> before = reported(reading.device());
        SensorReading known = before.get(reading.attribute());
        if (known == null || !reading.at().isBefore(known.at())) {
            Map<String, SensorReading> all = new TreeMap<>(before);
            all.put(reading.attribute(), reading);
            reported.put(reading.device(), Collections.unmodifiableMap(all));
        }
    }

    /** Adds or updates a command. An older command that finishes late does not replace a newer one. */
    private static List<DeviceCommand> mergeCommand(List<DeviceCommand> before, DeviceCommand command) {
        List<DeviceCommand> all = new ArrayList<>(before);
        all.replaceAll(known -> known.id().equals(command.id()) ? command : known);
        if (!all.contains(command)) {
            all.add(command);
        }
        Map<String, DeviceCommand> newest = newestByAttribute(all);
        all.removeIf(one -> one.stage().isFinal() && !one.equals(newest.get(one.attribute())));
        return all;
    }

    private static Map<String, DeviceCommand> newestByAttribute(List<DeviceCommand> commands) {
        Map<String, DeviceCommand> newest = new TreeMap<>();
        commands.forEach(command -> newest.put(command.attribute(), command));
        return Collections.unmodifiableMap(newest);
    }

    private void upsert(CityEntity entity) {
        CityEntity before = entities.put(entity.id(), entity);
        byType.computeIfAbsent(entity.type(), type -> new ConcurrentSkipListMap<>())
                .put(entity.id(), entity);
        if (before != null && !before.type().equals(entity.type())) {
            removeFromTypeIndex(before);
        }
    }

    private void removeFromTypeIndex(CityEntity entity) {
        byType.computeIfPresent(entity.type(), (type, all) -> {
            all.remove(entity.id());
            return all.isEmpty() ? null : all;
        });
    }

    /** Returns the events that rebuild the entities. */
    List<TwinEvent> entitySnapshot() {
        return entities.values().stream()
                .<TwinEvent>map(TwinEvent.EntityUpserted::new)
                .toList();
    }

    /** Returns the events that rebuild readings and commands. Readings are sorted by id, which compresses best. */
    List<TwinEvent> valueSnapshot() {
        return Stream.<TwinEvent>concat(
                        new TreeMap<>(reported).values().stream().flatMap(all -> all.values().stream()),
                        commands.values().stream().flatMap(List::stream))
                .toList();
    }

    @Override
    public Optional<CityEntity> entity(String id) {
        return Optional.ofNullable(entities.get(id));
    }

    @Override
    public Collection<CityEntity> entities() {
        return Collections.unmodifiableCollection(entities.values());
    }

    @Override
    public Collection<CityEntity> ofType(String type) {
        Map<String, CityEntity> all = byType.get(type);
        return all == null ? List.of() : Collections.unmodifiableCollection(all.values());
    }

    @Override
    public Map<String, SensorReading> reported(String id) {
        return reported.getOrDefault(id, Map.of());
    }

    @Override
    public Map<String, DeviceCommand> desired(String id) {
        List<DeviceCommand> all = commands.get(id);
        return all == null ? Map.of() : newestByAttribute(all);
    }
}
