package org.chancery.ledger.raft.consensus;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import org.chancery.ledger.AppendResult;
import org.chancery.ledger.Ledger;
import org.chancery.ledger.LedgerEntry;
import org.chancery.ledger.LedgerException;
import org.chancery.ledger.log.LogStore;
import org.chancery.ledger.raft.consensus.ProposalBatcher.Request;

/**
 * Appends to one ledger on one voter: checks leadership and quorum, then proposes and waits. A failure before the entry
 * enters the Raft log is definite; a later one is {@link LedgerException.UnknownOutcome}.
 */
public final class LedgerAppender {

    private final LeafDispatcher delivery;
    private final Duration timeout;
    private final Predicate<String> running;
    private final ProposalBatcher batcher = new ProposalBatcher(this::abandon);
    private final Semaphore inFlight = new Semaphore(Ledger.MAX_IN_FLIGHT, true);

    /**
     * @param timeout for the whole append
     * @param running false for peers known to be stopped
     */
    public LedgerAppender(LeafDispatcher delivery, Duration timeout, Predicate<String> running) {
        this.delivery = delivery;
        this.timeout = timeout;
        this.running = running;
    }

    /** Like {@link #appendBatch}, for one entry. */
    public AppendResult append(LedgerReplica member, LedgerEntry entry, long decisionTerm) {
        return appendBatch(member, List.of(entry), decisionTerm).getFirst();
    }

    /** Appends a batch, limiting the number of in-flight entries across all callers. */
    public List<AppendResult> append(LedgerReplica member, List<LedgerEntry> entries, long decisionTerm) {
        List<AppendResult> committed = new ArrayList<>(entries.size());
        for (int from = 0; from < entries.size(); from += Ledger.MAX_IN_FLIGHT) {
            List<LedgerEntry> next = entries.subList(from, Math.min(entries.size(), from + Ledger.MAX_IN_FLIGHT));
            acquirePermits(next.size());
            try {
                committed.addAll(appendBatch(member, next, decisionTerm));
            } finally {
                inFlight.release(next.size());
            }
        }
        return committed;
    }

    private void acquirePermits(int entries) {
        try {
            if (!inFlight.tryAcquire(entries, timeout.toNanos(), TimeUnit.NANOSECONDS)) {
                throw new LedgerException.NoQuorum("too many entries are in flight");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new LedgerException.NoQuorum("interrupted while waiting for earlier entries");
        }
    }

    private List<AppendResult> appendBatch(LedgerReplica member, List<LedgerEntry> entries, long decisionTerm) {
        entries.forEach(LogStore::requireSizes);
        long deadline = System.nanoTime() + timeout.toNanos();
        try {
            long term = leadership(member).awaitWritable();
            if (term != decisionTerm) {
                throw new LedgerException.StaleTerm(decisionTerm, term);
            }
            return propose(member, entries, decisionTerm, deadline);
        } catch (LedgerException.NoQuorum | LedgerException.StaleTerm error) {
            // Look up duplicates only now: doing it first would block every caller while tiles are written.
            return entries.stream()
                    .map(entry -> member.store().find(entry.id()).orElseThrow(() -> error))
                    .toList();
        }
    }

    /** The term in which this voter may append now. */
    public Optional<Long> writableTerm(LedgerReplica member) {
        return leadership(member).writableTerm();
    }

    private LeaderQuorumCheck leadership(LedgerReplica member) {
        return new LeaderQuorumCheck(member.division(), running);
    }

    private List<AppendResult> propose(
            LedgerReplica member, List<LedgerEntry> entries, long decisionTerm, long deadline) {
        List<Request> requests = new ArrayList<>(entries.size());
        List<Request> newRequests = new ArrayList<>(entries.size());
        for (LedgerEntry entry : entries) {
            AtomicBoolean first = new AtomicBoolean();
            Request request =
                    new Request(member, new EntryProposal(decisionTerm, entry), delivery.register(entry.id(), first));
            requests.add(request);
            if (first.get()) {
                newRequests.add(request);
            }
        }
        batcher.propose(newRequests);
        List<AppendResult> committed = new ArrayList<>(entries.size());
        Optional<LedgerException> failure = Optional.empty();
        for (Request request : requests) { // await all of them, even after a failure: nothing else would complete them
            try {
                committed.add(awaitOutcome(request, deadline));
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
    AppendResult awaitOutcome(Request request, long deadline) {
        try {
            return request.pending().await(deadline - System.nanoTime());
        } catch (TimeoutException e) {
            abandon(request.proposal(), request.pending(), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            abandon(request.proposal(), request.pending(), e);
        }
        return request.pending().result();
    }

    /** Fails a pending append, unless it has been committed in the meantime. */
    private void abandon(EntryProposal proposal, PendingAppend pending, Throwable cause) {
        LedgerException error = pending.withdraw()
                ? new LedgerException.NoQuorum("the leader could not accept the entry: " + cause)
                : new LedgerException.UnknownOutcome(proposal.entry().id(), cause);
        pending.fail(error);
        delivery.unregister(proposal.entry().id(), pending);
    }
}
