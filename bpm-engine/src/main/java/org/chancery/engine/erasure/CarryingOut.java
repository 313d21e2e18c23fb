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
 * Executes confirmed erasures of one kind: destroys the keys, then records that. Each step is idempotent, so after a
 * failure or crash it restarts from the stored decision.
 */
public abstract class CarryingOut<E extends Course> {

    private static final Logger LOG = LoggerFactory.getLogger(CarryingOut.class);

    /** Returns the erasures that are confirmed but not executed, or not yet purged on every voter. */
    protected abstract List<E> unfinished();

    protected abstract Optional<E> byId(String id);

    /** Destroys the erasure's keys and records that, unless it is {@linkplain #isTold already recorded}. */
    protected abstract void carryOut(E erasure);

    /** Executes as much of an erasure as is possible now. The rest is retried later. */
    public final synchronized void attempt(String id) {
        try {
            byId(id).filter(one -> !isDone(one)).ifPresent(this::carryOut);
        } catch (EngineException | LedgerException e) {
            LOG.warn("Erasure {} is confirmed but not yet executed; will retry: {}", id, e.toString());
        }
    }

    /**
     * Resumes unfinished erasures after a restart, a loss of quorum or the return of a voter that still has its copy.
     */
    public final void resume(Ledger ledger) {
        unfinished().stream()
                .filter(erasure -> worthwhile(erasure, ledger))
                .map(Course::id)
                .forEach(this::attempt);
    }

    /** An erasure is recorded again only if another voter has since destroyed its copy. */
    protected static boolean isTold(Course erasure, PersonKeys.Purge purge) {
        return erasure.state() == State.ERASED && erasure.pending().equals(purge.pending());
    }

    /** It may already be complete, because an applicant's erasures are executed together. */
    private static boolean isDone(Course erasure) {
        return erasure.state() == State.ERASED && erasure.pending().isEmpty();
    }

    /** An unreachable voter is not retried until it is back. */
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
