package org.chancery.engine.gate;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.chancery.engine.image.RowImage;

/**
 * The changes made so far by one database transaction. Obtain it from a gated connection with
 * {@code connection.unwrap(GateTransaction.class)}; it is valid until the transaction ends.
 */
public final class GateTransaction {

    private static final long NOT_BEGUN = -1;

    private final List<RowImage> images = new ArrayList<>();
    private final List<Transition> transitions = new ArrayList<>();
    private long epoch = NOT_BEGUN;
    private long waited;

    /** Adds a business transition to the record of this transaction. */
    public void annotate(Transition transition) {
        transitions.add(transition);
    }

    /** Returns the most recent transition. */
    Optional<Transition> last() {
        return transitions.isEmpty() ? Optional.empty() : Optional.of(transitions.getLast());
    }

    /** Captures the epoch of this transaction's reads and writes at its first statement. */
    void begin(long current) {
        if (epoch == NOT_BEGUN) {
            epoch = current;
        }
    }

    /** Sets the time until its record was committed by a quorum or rejected. */
    void waited(long nanos) {
        waited = nanos;
    }

    /** Returns the quorum wait in nanoseconds; 0 if no record was proposed. */
    long waited() {
        return waited;
    }

    long epoch() {
        return epoch;
    }

    List<RowImage> images() {
        return images;
    }

    List<Transition> transitions() {
        return transitions;
    }

    boolean hasChanges() {
        return !images.isEmpty();
    }

    void clear() {
        images.clear();
        transitions.clear();
        epoch = NOT_BEGUN;
        waited = 0;
    }
}
