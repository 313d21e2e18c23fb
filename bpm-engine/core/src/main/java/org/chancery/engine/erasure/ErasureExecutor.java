package org.chancery.engine.erasure;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.erasure.ErasureService.Progress;
import org.chancery.engine.api.erasure.ErasureService.State;
import org.chancery.ledger.Ledger;
import org.chancery.ledger.LedgerException;
import org.chancery.ledger.LedgerStatus;
import org.chancery.ledger.SubjectKeyStore;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Executes confirmed erasures of one kind: destroys the keys, then records that. Each step is idempotent, so after a
 * failure or crash it restarts from the stored decision.
 */
public abstract class ErasureExecutor<E extends Progress> {

    private static final Logger LOG = LoggerFactory.getLogger(ErasureExecutor.class);

    /** Returns the erasures that are confirmed but not executed, or not yet purged on every voter. */
    protected abstract List<E> findUnfinished();

    protected abstract Optional<E> findById(String id);

    /** Destroys the erasure's keys and records that, unless it is {@linkplain #isRecorded already recorded}. */
    protected abstract void execute(E erasure);

    /** Executes as much of an erasure as is possible now. The rest is retried later. */
    public final synchronized void tryExecute(String id) {
        try {
            findById(id).filter(erasure -> !isDone(erasure)).ifPresent(this::execute);
        } catch (EngineException | LedgerException e) {
            LOG.warn("Erasure {} is confirmed but not yet executed; will retry: {}", id, e.toString());
        }
    }

    /**
     * Resumes unfinished erasures after a restart, a loss of quorum or the return of a voter that still has its copy.
     */
    public final void resume(Ledger ledger) {
        findUnfinished().stream()
                .filter(erasure -> shouldRetry(erasure, ledger))
                .map(Progress::id)
                .forEach(this::tryExecute);
    }

    /** An erasure is recorded again only if another voter has since destroyed its copy. */
    protected static boolean isRecorded(Progress erasure, SubjectKeyStore.PurgeResult purge) {
        return erasure.state() == State.ERASED && erasure.pending().equals(purge.pending());
    }

    /** It may already be complete, because an applicant's erasures are executed together. */
    private static boolean isDone(Progress erasure) {
        return erasure.state() == State.ERASED && erasure.pending().isEmpty();
    }

    /** An unreachable voter is not retried until it is back. */
    private static boolean shouldRetry(Progress erasure, Ledger ledger) {
        if (erasure.state() == State.CONFIRMED) {
            return true;
        }
        Set<String> reachable = ledger.status().peers().stream()
                .filter(peer -> peer.role() != LedgerStatus.Role.UNREACHABLE)
                .map(LedgerStatus.Peer::id)
                .collect(Collectors.toSet());
        return erasure.pending().stream().anyMatch(reachable::contains);
    }
}
