package org.chancery.features.city.twin;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import org.chancery.engine.api.EngineException;

/**
 * The state derived from the {@link TwinJournal} on this node. Thread-safe. While the node rebuilds its history,
 * historical queries throw {@link EngineException.NotCurrent}.
 */
public interface TwinReadModel {

    CityState now();

    /** Returns the state as it was known at that time. */
    CityState at(Instant moment);

    /**
     * Returns whether the entity was ever marked {@linkplain CityEntity#isPersonal personal}. Neither an update nor a
     * removal clears the mark. Check this before a device's readings leave the twin.
     */
    boolean isPersonal(String id);

    /** Returns the time of the first journal entry, or empty if there is none. */
    Optional<Instant> startTime();

    /**
     * Returns the newest readings of any quality, up to the limit, with a device time in {@code [from, until)}; oldest
     * first.
     */
    List<SensorReading> readings(String device, String attribute, Instant from, Instant until, int limit);

    /**
     * Returns faults, newest first.
     *
     * @param device empty for all devices
     */
    List<IngestFault> faults(String device, Instant from, Instant until, int limit);

    /** Returns every stage of every device command of a case, oldest first. */
    List<DeviceCommand> commands(String caseNumber);

    /** Returns the documents {@linkplain TwinEvent.DocumentStored stored} in a collection, by key. */
    SortedMap<String, String> documents(String collection);

    Optional<String> document(String collection, String key);

    /**
     * Returns a file that proves a reading against a main ledger checkpoint, for {@code chancery verify} and the
     * {@code /verify} page. Empty until the reading is anchored in the main ledger, which usually takes under a minute.
     *
     * @throws EngineException.NotFound if the reading does not exist or was erased
     */
    Optional<Proof> proof(String device, String attribute, Instant at);

    /**
     * @param entry the journal index of the reading's batch
     * @param anchor the main ledger entry that anchors it
     */
    record Proof(long entry, long anchor, String fileName, String text) {}
}
