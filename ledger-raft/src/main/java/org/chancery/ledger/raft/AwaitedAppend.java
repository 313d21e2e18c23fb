package org.chancery.ledger.raft;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;
import org.chancery.ledger.Committed;
import org.chancery.ledger.LedgerException;

/**
 * An append that a local caller is waiting for. It completes exactly once, by commit or by the caller giving up, so a
 * leaf goes to either the caller or the commit listener. Entering the Raft log is equally atomic: a record withdrawn
 * beforehand never enters it.
 */
final class AwaitedAppend {

    private enum Step {
        ASKED,
        PROPOSED,
        WITHDRAWN
    }

    private final CompletableFuture<Committed> outcome = new CompletableFuture<>();
    private final AtomicReference<Step> step = new AtomicReference<>(Step.ASKED);

    /** Marks the entry as entering the Raft log. Returns false if it was withdrawn and must not enter. */
    boolean propose() {
        return step.compareAndSet(Step.ASKED, Step.PROPOSED) || step.get() == Step.PROPOSED;
    }

    /** Records that the entry did not enter the log, so it can be withdrawn again. */
    void notProposed() {
        step.compareAndSet(Step.PROPOSED, Step.ASKED);
    }

    /** Returns whether the caller is still waiting. */
    boolean wanted() {
        return !withdrawn() && !outcome.isDone();
    }

    /** Returns whether the caller gave up before the entry entered the log. */
    boolean withdrawn() {
        return step.get() == Step.WITHDRAWN;
    }

    /** @return whether the entry had not entered the Raft log and now never will */
    boolean withdraw() {
        return step.compareAndSet(Step.ASKED, Step.WITHDRAWN) || step.get() == Step.WITHDRAWN;
    }

    /** @return whether the caller was still waiting and received the result */
    boolean answer(Committed committed) {
        return outcome.complete(committed);
    }

    /** Fails the append, unless it has already completed. */
    void refuse(LedgerException refusal) {
        outcome.completeExceptionally(refusal);
    }

    /** @throws TimeoutException on timeout; the caller must then call {@link #refuse} */
    Committed await(long nanos) throws TimeoutException, InterruptedException {
        try {
            return outcome.get(nanos, TimeUnit.NANOSECONDS);
        } catch (ExecutionException e) {
            throw (LedgerException) e.getCause();
        }
    }

    /** Returns the result of the completed append, or throws its error. */
    Committed ended() {
        try {
            return outcome.join();
        } catch (CompletionException e) {
            throw (LedgerException) e.getCause();
        }
    }
}
