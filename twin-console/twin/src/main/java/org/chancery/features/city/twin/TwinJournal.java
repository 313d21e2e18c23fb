package org.chancery.features.city.twin;

import java.util.List;
import java.util.function.Consumer;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.node.SideLedgerAdminService;

/** The twin's redo log. No change is visible in the twin until a quorum has committed it here. Thread-safe. */
public interface TwinJournal {

    /** The name of the journal's side ledger. */
    String LEDGER = SideLedgerAdminService.READINGS;

    /**
     * Commits events in order, and returns once they are visible in this node's {@link TwinReadModel}. Concurrent calls
     * share a ledger entry. Up to 20,000 events totalling 4 MB fit in one entry and are committed atomically. Readings
     * of {@linkplain TwinReadModel#isPersonal personal} devices are encrypted with their household's key, and listeners
     * receive them encrypted.
     *
     * @throws EngineException.NoQuorum unless this node leads a quorum; nothing was changed
     * @throws EngineException.DiskFull nothing was changed
     * @throws EngineException.UnknownOutcome some or all events may appear, now or later; a reading that is appended
     *     again counts once
     * @throws IllegalArgumentException if an event is invalid or larger than 4 MB; nothing was changed
     */
    void append(List<? extends TwinEvent> events);

    /**
     * Returns whether this node leads the journal and has caught up. Only that node ingests messages, evaluates alert
     * rules and runs workers.
     */
    boolean isWritable();

    /**
     * Registers a listener for future events. It is called on every node, in order, once the events are visible in the
     * read model. It runs on the single apply thread, so it must return quickly and never append. Close the handle to
     * unsubscribe.
     */
    AutoCloseable subscribe(Consumer<List<TwinEvent>> listener);
}
