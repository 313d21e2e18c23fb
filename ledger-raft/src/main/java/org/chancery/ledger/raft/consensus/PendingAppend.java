package org.chancery.ledger.raft.consensus;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;
import org.chancery.ledger.AppendResult;
import org.chancery.ledger.LedgerException;

/**
 * An append that a local caller is waiting for. It completes exactly once, by commit or by the caller giving up, so a
 * leaf goes to either the caller or the commit listener. Entering the Raft log is equally atomic: a record withdrawn
 * beforehand never enters it.
 */
public final class PendingAppend {

    private enum State {
        QUEUED,
        PROPOSED,
        WITHDRAWN
    }

    private final CompletableFuture<AppendResult> outcome = new CompletableFuture<>();
    private final AtomicReference<State> state = new AtomicReference<>(State.QUEUED);

    /** Marks the entry as entering the Raft log. Returns false if it was withdrawn and must not enter. */
    boolean markProposed() {
        return state.compareAndSet(State.QUEUED, State.PROPOSED) || state.get() == State.PROPOSED;
    }

    /** Records that the entry did not enter the log, so it can be withdrawn again. */
    void unmarkProposed() {
        state.compareAndSet(State.PROPOSED, State.QUEUED);
    }

    /** Returns whether the caller is still waiting. */
    boolean isAwaited() {
        return !isWithdrawn() && !outcome.isDone();
    }

    /** Returns whether the caller gave up before the entry entered the log. */
    boolean isWithdrawn() {
        return state.get() == State.WITHDRAWN;
    }

    /** @return whether the entry had not entered the Raft log and now never will */
    boolean withdraw() {
        return state.compareAndSet(State.QUEUED, State.WITHDRAWN) || state.get() == State.WITHDRAWN;
    }

    /** @return whether the caller was still waiting and received the result */
    boolean complete(AppendResult committed) {
        return outcome.complete(committed);
    }

    /** Fails the append, unless it has already completed. */
    public void fail(LedgerException error) {
        outcome.completeExceptionally(error);
    }

    /** @throws TimeoutException on timeout; the caller must then call {@link #fail} */
    AppendResult await(long nanos) throws TimeoutException, InterruptedException {
        try {
            return outcome.get(nanos, TimeUnit.NANOSECONDS);
        } catch (ExecutionException e) {
            throw (LedgerException) e.getCause();
        }
    }

    /** Returns the result of the completed append, or throws its error. */
    public AppendResult result() {
        try {
            return outcome.join();
        } catch (CompletionException e) {
            throw (LedgerException) e.getCause();
        }
    }
}
