package org.chancery.ledger.raft.consensus;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.exceptions.StateMachineException;

/**
 * Batches one voter's proposals into Raft entries (group commit). While an entry is in flight, proposals are queued
 * for the next batch, unless they fill one or that entry is slow. A lone caller never waits, and concurrent callers share
 * the cost of replication and fsync.
 */
final class ProposalBatcher {

    /** Enough for one entry to be written while a second is sent and a third is applied. */
    private static final int MAX_IN_FLIGHT = 3;

    /** An entry that takes longer waits for a network or a disk, so the next one overlaps with it. */
    private static final long SLOW_ENTRY_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

    /** Keeps entries small relative to a Raft log segment, and quick to apply (a few milliseconds). */
    private static final int MAX_BATCH_SIZE = 128;

    private static final long MAX_BATCH_BYTES = 128 * 1024L;

    private final Deque<Request> waiting = new ArrayDeque<>();
    private final FailureHandler failureHandler;

    /** Batches with a waiting caller. Callers time out, so a lost Raft reply cannot hold a slot forever. */
    private final List<List<Request>> inFlight = new ArrayList<>();

    private long submittedAt;

    /** A proposal whose caller waits. */
    record Request(LedgerReplica member, EntryProposal proposal, PendingAppend pending) {
        private long bytes() {
            return (long) proposal.entry().publicPart().length
                    + proposal.entry().privatePart().length;
        }
    }

    /** Fails a pending append whose proposal did not, or may not have, reached the log. */
    @FunctionalInterface
    interface FailureHandler {
        void onFailure(EntryProposal proposal, PendingAppend pending, Throwable cause);
    }

    ProposalBatcher(FailureHandler failureHandler) {
        this.failureHandler = failureHandler;
    }

    /** Queues the requests and returns at once; they complete asynchronously. */
    void propose(List<Request> queued) {
        synchronized (this) {
            waiting.addAll(queued);
        }
        drain();
    }

    private void drain() {
        for (List<Request> batch = nextBatch(); !batch.isEmpty(); batch = nextBatch()) {
            submit(batch);
        }
    }

    /** Takes the next batch; empty if nothing is queued or too many batches are in flight. */
    private synchronized List<Request> nextBatch() {
        Optional<Request> first = peekAwaited();
        inFlight.removeIf(
                batch -> batch.stream().noneMatch(queued -> queued.pending().isAwaited()));
        if (first.isEmpty() || inFlight.size() == MAX_IN_FLIGHT || !inFlight.isEmpty() && canWait()) {
            return List.of();
        }
        LedgerReplica member = first.get().member();
        List<Request> batch = new ArrayList<>();
        long bytes = 0;
        while (first.isPresent() && batch.size() < MAX_BATCH_SIZE && first.get().member() == member) {
            bytes += first.get().bytes();
            if (!batch.isEmpty() && bytes > MAX_BATCH_BYTES) {
                break;
            }
            batch.add(waiting.removeFirst());
            first = peekAwaited();
        }
        inFlight.add(batch);
        submittedAt = System.nanoTime();
        return batch;
    }

    /**
     * Returns the oldest live request, dropping abandoned ones before it. Scanning the whole queue would be too slow.
     */
    private Optional<Request> peekAwaited() {
        while (!waiting.isEmpty() && !waiting.getFirst().pending().isAwaited()) {
            waiting.removeFirst();
        }
        return Optional.ofNullable(waiting.peekFirst());
    }

    private void submit(List<Request> batch) {
        try {
            batch.getFirst()
                    .member()
                    .submit(ProposalBatch.encode(
                            batch.stream().map(Request::proposal).toList()))
                    .whenComplete((reply, failure) -> onComplete(batch, failureOf(reply, failure)));
        } catch (IOException | RuntimeException e) {
            onComplete(batch, Optional.of(e));
        }
    }

    private void onComplete(List<Request> batch, Optional<Throwable> failure) {
        synchronized (this) {
            inFlight.removeIf(other -> other == batch);
            if (failure.filter(ProposalBatcher::isWithdrawn).isPresent()) {
                // One withdrawn proposal blocked the entry: requeue the batch ahead of later requests.
                batch.reversed().forEach(waiting::addFirst);
            }
        }
        failure.filter(cause -> !isWithdrawn(cause))
                .ifPresent(cause ->
                        batch.forEach(queued -> failureHandler.onFailure(queued.proposal(), queued.pending(), cause)));
        Thread.startVirtualThread(this::drain); // this is a Raft thread and may hold a lock that submitting needs
    }

    /** Extracts the failure, if any. On success the state machine has already completed the appends. */
    private static Optional<Throwable> failureOf(RaftClientReply reply, Throwable failure) {
        if (failure != null) {
            return Optional.of(failure);
        }
        return reply.isSuccess() ? Optional.empty() : Optional.ofNullable(reply.getException());
    }

    /** Raft wraps the exception, unless it is thrown just before the append. */
    private static boolean isWithdrawn(Throwable failure) {
        return failure instanceof WithdrawnException || failure.getCause() instanceof WithdrawnException;
    }

    /** A proposer of this entry has stopped waiting, so the entry must not enter the log. */
    static final class WithdrawnException extends StateMachineException {

        WithdrawnException() {
            super("a proposer no longer waits", false);
        }
    }

    private boolean canWait() {
        return waiting.size() < MAX_BATCH_SIZE && System.nanoTime() - submittedAt < SLOW_ENTRY_NANOS;
    }
}
