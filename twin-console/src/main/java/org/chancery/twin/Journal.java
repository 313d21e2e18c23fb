package org.chancery.twin;

import java.util.List;
import java.util.function.Consumer;
import org.chancery.engine.EngineException;
import org.chancery.engine.Ledgers;

/** The twin's redo log. Nothing shows in the twin before a quorum has committed it here. Thread-safe. */
public interface Journal {

    /** Name of its side ledger. */
    String LEDGER = Ledgers.READINGS;

    /**
     * Commits events in this order, and returns once this node's {@link Mirror} shows them. Calls at the same time
     * share an entry; up to 20,000 events of 4 MB in all stand in one, and so are committed all or none. Readings
     * of {@linkplain Mirror#isPersonal personal} devices are sealed under their households' keys, and followers get them so.
     *
     * @throws EngineException.NoQuorum unless this node leads a quorum; nothing was changed
     * @throws EngineException.DiskFull nothing was changed
     * @throws EngineException.UnknownOutcome some or all may show, now or later; a reading that is appended again
     *     counts once
     * @throws IllegalArgumentException if an event is not what its type says, or larger than 4 MB; nothing was changed
     */
    void append(List<? extends Event> events);

    /** Whether this node leads it and has read it all, and so takes messages, watches rules and works for cases. */
    boolean isWritable();

    /**
     * Tells of the events from now on, on every node, in order, once the mirror shows them. Called on the one thread
     * that applies them: return soon, and never append from there. Closing the handle ends it.
     */
    AutoCloseable follow(Consumer<List<Event>> follower);
}
