package org.chancery.features.city.twin;

import java.util.Optional;

/** A change to the twin's state. Immutable. */
public sealed interface TwinEvent
        permits SensorReading,
                IngestFault,
                DeviceCommand,
                TwinEvent.EntityUpserted,
                TwinEvent.EntityRemoved,
                TwinEvent.DocumentStored {

    /** Creates an entity or replaces its description. Its readings are retained. */
    record EntityUpserted(CityEntity entity) implements TwinEvent {}

    /** Removes an entity and its current readings. Its history is retained. */
    record EntityRemoved(String id) implements TwinEvent {}

    /**
     * Stores a document on every node, such as an alert's evidence or a subscription. It must not name a person.
     *
     * @param text empty to delete the document from its collection
     */
    record DocumentStored(String collection, String key, Optional<String> text) implements TwinEvent {}
}
