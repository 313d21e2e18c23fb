package org.chancery.ledger.raft;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import org.chancery.ledger.Committed;
import org.chancery.ledger.Entry;
import org.chancery.ledger.Ledger;
import org.chancery.ledger.LedgerException;
import org.chancery.ledger.raft.Proposing.Asked;

/**
 * Appends to one ledger on one voter: checks leadership and quorum, then proposes and waits. A failure before the entry
 * enters the Raft log is definite; a later one is {@link LedgerException.UnknownOutcome}.
 */
final class Appending {

    private final LeafDelivery delivery;
    private final Duration timeout;
    private final Predicate<String> running;
    private final Proposing proposing = new Proposing(this::giveUp);
    private final Semaphore room = new Semaphore(Ledger.MAX_UNDER_WAY, true);

    /**
     * @param timeout for the whole append
     * @param running false for peers known to be stopped
     */
    Appending(LeafDelivery delivery, Duration timeout, Predicate<String> running) {
        this.delivery = delivery;
        this.timeout = timeout;
        this.running = running;
    }

    Committed append(LedgerMember member, Entry entry, long decidedIn) {
        return together(member, List.of(entry), decidedIn).getFirst();
    }

    /** Appends a batch, limiting the number of in-flight entries across all callers. */
    List<Committed> append(LedgerMember member, List<Entry> entries, long decidedIn) {
        List<Committed> committed = new ArrayList<>(entries.size());
        for (int from = 0; from < entries.size(); from += Ledger.MAX_UNDER_WAY) {
            List<Entry> next = entries.subList(from, Math.min(entries.size(), from + Ledger.MAX_UNDER_WAY));
            enter(next.size());
            try {
                committed.addAll(together(member, next, decidedIn));
            } finally {
                room.release(next.size());
            }
        }
        return committed;
    }

    private void enter(int entries) {
        try {
            if (!room.tryAcquire(entries, timeout.toNanos(), TimeUnit.NANOSECONDS)) {
                throw new LedgerException.NoQuorum("too many entries are in flight");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new LedgerException.NoQuorum("interrupted while waiting for earlier entries");
        }
    }

    private List<Committed> together(LedgerMember member, List<Entry> entries, long decidedIn) {
        for (Entry entry : entries) {
            requireSize("public", entry.publicPart().length, Ledger.MAX_PUBLIC_BYTES);
            requireSize("private", entry.privatePart().length, Ledger.MAX_PRIVATE_BYTES);
        }
        long deadline = System.nanoTime() + timeout.toNanos();
        try {
            long term = leadership(member).awaitWritable();
            if (term != decidedIn) {
                throw new LedgerException.StaleTerm(decidedIn, term);
            }
            return propose(member, entries, decidedIn, deadline);
        } catch (LedgerException.NoQuorum | LedgerException.StaleTerm refusal) {
            // Look up duplicates only now: doing it first would block every caller while tiles are written.
            return entries.stream()
                    .map(entry -> member.store().find(entry.id()).orElseThrow(() -> refusal))
                    .toList();
        }
    }

    /** The term in which this voter may append now. */
    Optional<Long> writableTerm(LedgerMember member) {
        return leadership(member).writableTerm();
    }

    private Leadership leadership(LedgerMember member) {
        return new Leadership(member.division(), running);
    }

    private List<Committed> propose(LedgerMember member, List<Entry> entries, long decidedIn, long deadline) {
        List<Asked> waits = new ArrayList<>(entries.size());
        List<Asked> begun = new ArrayList<>(entries.size());
        for (Entry entry : entries) {
            AtomicBoolean first = new AtomicBoolean();
            Asked asked = new Asked(member, new Proposal(decidedIn, entry), delivery.await(entry.id(), first));
            waits.add(asked);
            if (first.get()) {
                begun.add(asked);
            }
        }
        proposing.propose(begun);
        List<Committed> committed = new ArrayList<>(entries.size());
        Optional<LedgerException> failure = Optional.empty();
        for (Asked asked : waits) { // await all of them, even after a failure: nothing else would complete them
            try {
                committed.add(ended(asked, deadline));
            } catch (LedgerException e) {
                failure = failure.or(() -> Optional.of(e));
            }
        }
        failure.ifPresent(first -> {
            throw first;
        });
        return committed;
    }

    /** Waits for the outcome of an append until the deadline, a value of {@link System#nanoTime}. */
    Committed ended(Asked asked, long deadline) {
        try {
            return asked.answer().await(deadline - System.nanoTime());
        } catch (TimeoutException e) {
            giveUp(asked.proposal(), asked.answer(), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            giveUp(asked.proposal(), asked.answer(), e);
        }
        return asked.answer().ended();
    }

    /** Fails a pending append, unless it has been committed in the meantime. */
    private void giveUp(Proposal proposal, AwaitedAppend wait, Throwable cause) {
        LedgerException refusal = wait.withdraw()
                ? new LedgerException.NoQuorum("the leader could not accept the entry: " + cause)
                : new LedgerException.UnknownOutcome(proposal.entry().id(), cause);
        wait.refuse(refusal);
        delivery.forget(proposal.entry().id(), wait);
    }

    private static void requireSize(String part, long size, long max) {
        if (size > max) {
            throw new LedgerException.TooLarge(part, size, max);
        }
    }
}
