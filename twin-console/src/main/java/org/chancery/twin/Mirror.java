package org.chancery.twin;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import org.chancery.engine.EngineException;

/**
 * The state derived from the {@link Journal} on this node. Thread-safe. While the node rebuilds its history, historical
 * queries throw {@link EngineException.NotCurrent}.
 */
public interface Mirror {

    State now();

    /** Returns the state as it was known at that time. */
    State at(Instant moment);

    /**
     * Returns whether the entity was ever marked {@linkplain Entity#isPersonal personal}. Neither an update nor a
     * removal clears the mark. Check this before a device's readings leave the twin.
     */
    boolean isPersonal(String id);

    /** Returns the time of the first journal entry, or empty if there is none. */
    Optional<Instant> since();

    /**
     * Returns the newest readings of any quality, up to the limit, with a device time in {@code [from, until)}; oldest
     * first.
     */
    List<Reading> readings(String device, String attribute, Instant from, Instant until, int most);

    /**
     * Returns faults, newest first.
     *
     * @param device empty for all devices
     */
    List<Fault> faults(String device, Instant from, Instant until, int most);

    /** Returns every stage of every device command of a case, oldest first. */
    List<Order> orders(String caseNumber);

    /** Returns the documents {@linkplain Event.Kept stored} in a collection, by key. */
    SortedMap<String, String> kept(String shelf);

    Optional<String> kept(String shelf, String key);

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
