package org.chancery.engine.gate;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.chancery.engine.rowimage.RowImage;

/**
 * The changes made so far by one database transaction. Obtain it from a gated connection with
 * {@code connection.unwrap(GateTransaction.class)}; it is valid until the transaction ends.
 */
public final class GateTransaction {

    private static final long NOT_STARTED = -1;

    private final List<RowImage> images = new ArrayList<>();
    private final List<BusinessTransition> transitions = new ArrayList<>();
    private long epoch = NOT_STARTED;
    private long quorumNanos;
    private final Map<String, Mapping> mappings = new HashMap<>();

    /**
     * The origin of a computed variable.
     *
     * @param kind input, output, result, in or out
     * @param calledProcess for {@code out}, the process instance that it reads; otherwise {@code null}
     */
    record Mapping(String kind, String calledProcess) {}

    /** Returns the mappings that have been evaluated but whose variables are not yet set, by variable name. */
    Map<String, Mapping> mappings() {
        return mappings;
    }

    /** Adds a business transition to the record of this transaction. */
    public void annotate(BusinessTransition transition) {
        transitions.add(transition);
    }

    /** Returns the most recent transition. */
    Optional<BusinessTransition> lastTransition() {
        return transitions.isEmpty() ? Optional.empty() : Optional.of(transitions.getLast());
    }

    /** Captures the epoch of this transaction's reads and writes at its first statement. */
    void begin(long current) {
        if (epoch == NOT_STARTED) {
            epoch = current;
        }
    }

    /** Sets the time until its record was committed by a quorum or rejected. */
    void setQuorumNanos(long nanos) {
        quorumNanos = nanos;
    }

    /** Returns the quorum wait in nanoseconds; 0 if no record was proposed. */
    long quorumNanos() {
        return quorumNanos;
    }

    long epoch() {
        return epoch;
    }

    List<RowImage> images() {
        return images;
    }

    List<BusinessTransition> transitions() {
        return transitions;
    }

    boolean hasChanges() {
        return !images.isEmpty();
    }

    void clear() {
        images.clear();
        transitions.clear();
        mappings.clear();
        epoch = NOT_STARTED;
        quorumNanos = 0;
    }
}
