package org.chancery.engine.erasure;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.chancery.engine.EngineException;
import org.chancery.engine.Erasures.Course;
import org.chancery.engine.Erasures.State;
import org.chancery.ledger.Ledger;
import org.chancery.ledger.LedgerException;
import org.chancery.ledger.LedgerStatus;
import org.chancery.ledger.PersonKeys;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Carries out confirmed erasures of one kind: first the keys are destroyed, then a record tells so. Each step may be done
 * again, so whoever fails in between, or is killed, begins from the decision, which is kept.
 */
public abstract class CarryingOut<E extends Course> {

    private static final Logger LOG = LoggerFactory.getLogger(CarryingOut.class);

    /** Confirmed and not carried out, or not yet on every voter. */
    protected abstract List<E> unfinished();

    protected abstract Optional<E> byId(String id);

    /** Destroys its keys and records that, unless it {@linkplain #isTold is told}. */
    protected abstract void carryOut(E erasure);

    /** Carries it out as far as possible now; what is left is tried again later. */
    public final synchronized void attempt(String id) {
        try {
            byId(id).filter(one -> !isDone(one)).ifPresent(this::carryOut);
        } catch (EngineException | LedgerException e) {
            LOG.warn("Erasure {} is confirmed but not yet executed; will retry: {}", id, e.toString());
        }
    }

    /**
     * Goes on with what is not done: after a restart, after a quorum was away, and once a voter is back that had not
     * destroyed its copy.
     */
    public final void resume(Ledger ledger) {
        unfinished().stream()
                .filter(erasure -> worthwhile(erasure, ledger))
                .map(Course::id)
                .forEach(this::attempt);
    }

    /** It is told once only, unless a voter has destroyed its copy since. */
    protected static boolean isTold(Course erasure, PersonKeys.Purge purge) {
        return erasure.state() == State.ERASED && erasure.pending().equals(purge.pending());
    }

    /** Somebody else may have done it by now: an applicant's erasures are carried out together. */
    private static boolean isDone(Course erasure) {
        return erasure.state() == State.ERASED && erasure.pending().isEmpty();
    }

    /** A voter that is away is not asked again before it is back. */
    private static boolean worthwhile(Course erasure, Ledger ledger) {
        if (erasure.state() == State.CONFIRMED) {
            return true;
        }
        Set<String> there = ledger.status().peers().stream()
                .filter(peer -> peer.role() != LedgerStatus.Role.UNREACHABLE)
                .map(LedgerStatus.Peer::id)
                .collect(Collectors.toSet());
        return erasure.pending().stream().anyMatch(there::contains);
    }
}
