package org.chancery.twin;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import org.chancery.engine.EngineException;

/**
 * What the {@link Journal} tells, as this node has read it. Thread-safe. While a node makes its history anew, questions about
 * the past throw {@link EngineException.NotCurrent}.
 */
public interface Mirror {

    State now();

    /** What was known then. */
    State at(Instant moment);

    /**
     * Whether it was ever described as {@linkplain Entity#isPersonal personal}. That is never taken back, neither by
     * another description nor by removing it: ask this before what a device reports leaves the twin.
     */
    boolean isPersonal(String id);

    /** When the journal began; empty if it has nothing yet. */
    Optional<Instant> since();

    /** Of any quality, by the device's time, from inclusive until exclusive; the newest {@code most}, oldest first. */
    List<Reading> readings(String device, String attribute, Instant from, Instant until, int most);

    /** Newest first. @param device empty for all */
    List<Fault> faults(String device, Instant from, Instant until, int most);

    /** Every stage of every order of a case, oldest first. */
    List<Order> orders(String caseNumber);

    /** By key, what is {@linkplain Event.Kept kept} on a shelf. */
    SortedMap<String, String> kept(String shelf);

    Optional<String> kept(String shelf, String key);

    /**
     * A file that proves a reading up to a checkpoint of the main ledger, for {@code chancery verify} and the page
     * {@code /verify}; empty until the main ledger tells of it, usually for less than a minute.
     *
     * @throws EngineException.NotFound if there is no such reading, or it was erased
     */
    Optional<Proof> proof(String device, String attribute, Instant at);

    /** @param entry its batch's place in the journal @param anchor the main ledger's entry that vouches for it */
    record Proof(long entry, long anchor, String fileName, String text) {}
}
