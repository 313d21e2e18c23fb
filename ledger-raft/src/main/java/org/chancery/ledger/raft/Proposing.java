package org.chancery.ledger.raft;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.exceptions.StateMachineException;

/**
 * Batches one voter's proposals into Raft entries (group commit). While few entries are in flight, a proposal is
 * submitted at once; otherwise it is queued for the next batch. A lone caller never waits, and concurrent callers share
 * the cost of replication and fsync.
 */
final class Proposing {

    /** Enough for one entry to be written while a second is sent and a third is applied. */
    private static final int UNDER_WAY = 3;

    /** Keeps entries small relative to a Raft log segment, and quick to apply (a few milliseconds). */
    private static final int BATCH = 128;

    private static final long BATCH_BYTES = 128 * 1024L;

    private final Deque<Asked> waiting = new ArrayDeque<>();
    private final GivingUp givingUp;

    /** Batches with a waiting caller. Callers time out, so a lost Raft reply cannot hold a slot forever. */
    private final List<List<Asked>> underWay = new ArrayList<>();

    /** A proposal whose caller waits. */
    record Asked(LedgerMember member, Proposal proposal, AwaitedAppend answer) {
        private long bytes() {
            return (long) proposal.entry().publicPart().length
                    + proposal.entry().privatePart().length;
        }
    }

    /** Fails a pending append whose proposal did not, or may not have, reached the log. */
    @FunctionalInterface
    interface GivingUp {
        void giveUp(Proposal proposal, AwaitedAppend wait, Throwable cause);
    }

    Proposing(GivingUp givingUp) {
        this.givingUp = givingUp;
    }

    /** Queues the requests and returns at once; they complete asynchronously. */
    void propose(List<Asked> asked) {
        synchronized (this) {
            waiting.addAll(asked);
        }
        goOn();
    }

    private void goOn() {
        for (List<Asked> batch = next(); !batch.isEmpty(); batch = next()) {
            submit(batch);
        }
    }

    /** Takes the next batch; empty if nothing is queued or too many batches are in flight. */
    private synchronized List<Asked> next() {
        Optional<Asked> first = first();
        underWay.removeIf(
                batch -> batch.stream().noneMatch(asked -> asked.answer().wanted()));
        if (first.isEmpty() || underWay.size() == UNDER_WAY) {
            return List.of();
        }
        LedgerMember member = first.get().member();
        List<Asked> batch = new ArrayList<>();
        long bytes = 0;
        while (first.isPresent() && batch.size() < BATCH && first.get().member() == member) {
            bytes += first.get().bytes();
            if (!batch.isEmpty() && bytes > BATCH_BYTES) {
                break;
            }
            batch.add(waiting.removeFirst());
            first = first();
        }
        underWay.add(batch);
        return batch;
    }

    /**
     * Returns the oldest live request, dropping abandoned ones before it. Scanning the whole queue would be too slow.
     */
    private Optional<Asked> first() {
        while (!waiting.isEmpty() && !waiting.getFirst().answer().wanted()) {
            waiting.removeFirst();
        }
        return Optional.ofNullable(waiting.peekFirst());
    }

    private void submit(List<Asked> batch) {
        try {
            batch.getFirst()
                    .member()
                    .submit(ProposalBatch.encode(
                            batch.stream().map(Asked::proposal).toList()))
                    .whenComplete((reply, failure) -> ended(batch, failed(reply, failure)));
        } catch (IOException | RuntimeException e) {
            ended(batch, Optional.of(e));
        }
    }

    private void ended(List<Asked> batch, Optional<Throwable> failure) {
        synchronized (this) {
            underWay.removeIf(other -> other == batch);
            if (failure.filter(Proposing::isWithdrawn).isPresent()) {
                // One withdrawn proposal blocked the entry: requeue the batch ahead of later requests.
                batch.reversed().forEach(waiting::addFirst);
            }
        }
        failure.filter(cause -> !isWithdrawn(cause))
                .ifPresent(cause -> batch.forEach(asked -> givingUp.giveUp(asked.proposal(), asked.answer(), cause)));
        Thread.startVirtualThread(this::goOn); // this is a Raft thread and may hold a lock that submitting needs
    }

    /** Extracts the failure, if any. On success the state machine has already completed the appends. */
    private static Optional<Throwable> failed(RaftClientReply reply, Throwable failure) {
        if (failure != null) {
            return Optional.of(failure);
        }
        return reply.isSuccess() ? Optional.empty() : Optional.ofNullable(reply.getException());
    }

    /** Raft wraps the exception, unless it is thrown just before the append. */
    private static boolean isWithdrawn(Throwable failure) {
        return failure instanceof Withdrawn || failure.getCause() instanceof Withdrawn;
    }

    /** A proposer of this entry has stopped waiting, so the entry must not enter the log. */
    static final class Withdrawn extends StateMachineException {
        private static final long serialVersionUID = 1;

        Withdrawn() {
            super("a proposer no longer waits", false);
        }
    }
}
