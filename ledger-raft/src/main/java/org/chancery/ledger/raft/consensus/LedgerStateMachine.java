package org.chancery.ledger.raft.consensus;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Function;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerProto;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.statemachine.TransactionContext;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.chancery.ledger.Leaf;
import org.chancery.ledger.LedgerEntry;
import org.chancery.ledger.LedgerException;
import org.chancery.ledger.log.LogStore;
import org.chancery.ledger.raft.storage.DurableStateMachine;
import org.chancery.ledger.raft.transport.LeafTransfer;
import org.chancery.ledger.raft.transport.RpcRequestCodec;

/**
 * Appends every committed record to this voter's permanent store, producing the same leaf on every voter.
 *
 * <p>Results depend only on the Raft log. A record produces no leaf if it reaches the log in a different term from the
 * one it was decided in, if it is a duplicate, or if the {@link EntryFilter} rejects it. A Raft entry may carry several records, each checked separately. The
 * applied Raft index is stored with the leaf, so a restart resumes there and reapplying is idempotent.
 *
 * <p>The store is the snapshot: taking one syncs it. A voter that needs purged entries copies the leaves from the
 * leader's store ({@link LeafTransfer}).
 */
public final class LedgerStateMachine extends DurableStateMachine {

    private final LogStore store;
    private final NodeAndKeyObserver observer;
    private final LeafDispatcher dispatcher;
    private final Function<ByteString, CompletableFuture<ByteString>> rpcHandler;
    private final Runnable leafListener;
    private final LeafTransfer.Source peers;
    private final Consumer<LedgerException> failureListener;

    private volatile EntryFilter filter = EntryFilter.NONE;

    /** Whether a change failed while the voter was closing. Accessed only by the apply thread. */
    private boolean abandoned;

    /**
     * @param observer notified of entries and configurations that may affect the cluster
     * @param rpcHandler handles peer requests outside the log
     * @param leafListener called on the apply thread after each new leaf
     * @param peers source of leaves that the leader's Raft log no longer has
     * @param failureListener notified when this voter can no longer apply entries; Raft then closes it
     */
    public LedgerStateMachine(
            LogStore store,
            NodeAndKeyObserver observer,
            LeafDispatcher dispatcher,
            Function<ByteString, CompletableFuture<ByteString>> rpcHandler,
            Runnable leafListener,
            LeafTransfer.Source peers,
            Consumer<LedgerException> failureListener) {
        this.store = store;
        this.observer = observer;
        this.dispatcher = dispatcher;
        this.rpcHandler = rpcHandler;
        this.leafListener = leafListener;
        this.peers = peers;
        this.failureListener = failureListener;
        onLogFailure(failureListener);
        // Recovered data may not be durable yet, and Raft is about to rely on it.
        store.sync();
        startAfter(appliedPosition());
    }

    /** Sets the filter. Call it before Raft starts. */
    public void setFilter(EntryFilter entryFilter) {
        filter = entryFilter;
    }

    @Override
    public long takeSnapshot() {
        AtomicReference<TermIndex> position = new AtomicReference<>();
        boolean synced = tryApply(() -> {
            position.set(appliedPosition());
            store.sync();
        });
        return synced ? markDurable(position.get()) : RaftLog.INVALID_LOG_INDEX;
    }

    /**
     * Rejects withdrawn proposals early, because a later rejection leaks one of the leader's pending-request permits;
     * see {@link RaftSettings}.
     */
    @Override
    public TransactionContext startTransaction(RaftClientRequest request) throws IOException {
        TransactionContext transaction = super.startTransaction(request);
        List<EntryProposal> proposals =
                ProposalBatch.decode(request.getMessage().getContent());
        return proposals.stream()
                        .anyMatch(one -> dispatcher.isWithdrawn(one.entry().id()))
                ? transaction.setException(new ProposalBatcher.WithdrawnException())
                : transaction.setStateMachineContext(proposals);
    }

    @Override
    public TransactionContext preAppendTransaction(TransactionContext transaction) throws IOException {
        List<EntryProposal> proposals = proposals(transaction);
        for (int i = 0; i < proposals.size(); i++) {
            if (!dispatcher.markProposed(proposals.get(i).entry().id())) {
                proposals
                        .subList(0, i)
                        .forEach(
                                other -> dispatcher.unmarkProposed(other.entry().id()));
                throw new ProposalBatcher.WithdrawnException();
            }
        }
        return transaction;
    }

    @SuppressWarnings("unchecked") // set by startTransaction
    private static List<EntryProposal> proposals(TransactionContext transaction) {
        return (List<EntryProposal>) transaction.getStateMachineContext();
    }

    @Override
    public CompletableFuture<Message> applyTransaction(TransactionContext transaction) {
        LogEntryProto raftEntry = transaction.getLogEntry();
        ByteString data = raftEntry.getStateMachineLogEntry().getLogData();
        if (!tryApply(() -> apply(data, raftEntry.getTerm(), raftEntry.getIndex()))) {
            return CompletableFuture.failedFuture(new IOException("the voter has failed and is closing"));
        }
        updateLastAppliedTermIndex(raftEntry.getTerm(), raftEntry.getIndex());
        return CompletableFuture.completedFuture(Message.EMPTY);
    }

    /**
     * Applies a change on the apply thread. If that thread throws while the voter is already closing, Ratis 3.3.0 spins
     * for ever and never closes. Such a change and all later ones are skipped instead; the next start replays them.
     *
     * @return whether it was applied
     */
    private boolean tryApply(Runnable change) {
        try {
            if (!abandoned) {
                applyLocked(change);
            }
        } catch (RuntimeException e) {
            if (!isClosing()) {
                throw e;
            }
            abandoned = true;
        }
        return !abandoned;
    }

    /** Applies a change under the dispatcher's lock. A failure is reported and stops this voter only. */
    private void applyLocked(Runnable change) {
        try {
            synchronized (dispatcher) {
                change.run();
            }
        } catch (LedgerException e) {
            failureListener.accept(e);
            throw e;
        } catch (RuntimeException e) {
            failureListener.accept(
                    new LedgerException.Unavailable("This voter cannot apply an entry of the log: " + e, e));
            throw e;
        }
    }

    /** In a consortium, a malformed entry is one invalid record. Otherwise its author could stop every voter for good. */
    private List<EntryProposal> decode(ByteString data, long term) {
        try {
            return ProposalBatch.decode(data);
        } catch (IllegalArgumentException malformed) {
            if (!filter.isActive()) {
                throw malformed;
            }
            return List.of(new EntryProposal(term, new LedgerEntry(new UUID(0, 0), new byte[0], data.toByteArray())));
        }
    }

    /**
     * Removes an invalid record and all after it. If later ones were stored, a restart within this Raft entry would
     * validate the invalid one again, on a different log.
     */
    private void reject(List<LedgerEntry> records, EntryFilter.Rejection rejection) {
        List<LedgerEntry> rejected = records.subList(rejection.position(), records.size());
        dispatcher.onRejected(rejected.removeFirst().id(), new LedgerException.Invalid(rejection.violation()));
        rejected.forEach(entry -> dispatcher.onRejected(
                entry.id(), new LedgerException.NoQuorum("it was sent together with an invalid record")));
        rejected.clear();
    }

    private void apply(ByteString data, long term, long index) {
        List<LedgerEntry> records = new ArrayList<>();
        for (EntryProposal proposal : decode(data, term)) {
            if (proposal.decisionTerm() == term) {
                records.add(proposal.entry());
            } else {
                dispatcher.onRejected(
                        proposal.entry().id(), new LedgerException.StaleTerm(proposal.decisionTerm(), term));
            }
        }
        if (index > store.lastApplied().index()) {
            filter.findFirstInvalid(records, term, data).ifPresent(rejection -> reject(records, rejection));
        } else if (filter.isActive()) { // applied before, so a record without a leaf was rejected
            records.removeIf(entry -> store.find(entry.id()).isEmpty());
        }
        long next = store.size();
        Set<UUID> seen = new HashSet<>();
        for (int i = 0; i < records.size(); i++) {
            UUID id = records.get(i).id();
            // The filter does not validate a duplicate, which may have any content.
            if (!filter.isActive() || store.find(id).isEmpty() && seen.add(id)) {
                observer.onEntry(next + i, id, records.get(i).publicPart());
            }
        }
        List<Long> leaves = store.append(term, index, records);
        for (int i = 0; i < leaves.size(); i++) {
            LedgerEntry entry = records.get(i);
            if (leaves.get(i) == next) {
                onLeafAdded(new Leaf(next++, term, entry.id(), entry.publicPart(), entry.privatePart()));
            } else {
                dispatcher.onDuplicate(store.find(entry.id()).orElseThrow());
            }
        }
    }

    private void onLeafAdded(Leaf leaf) {
        dispatcher.onCommitted(leaf);
        leafListener.run();
    }

    @Override
    public void notifyTermIndexUpdated(long term, long index) {
        if (tryApply(() -> store.markApplied(term, index))) {
            super.notifyTermIndexUpdated(term, index);
        }
    }

    /** Ignores out-of-order configurations: a voter copying leaves receives a later one before the earlier ones. */
    @Override
    public void notifyConfigurationChanged(long term, long index, RaftConfigurationProto configuration) {
        tryApply(() -> {
            if (store.lastApplied().index() == index - 1) {
                observer.onConfiguration(configuration);
            }
        });
    }

    @Override
    public CompletableFuture<Message> query(Message request) {
        return RpcRequestCodec.isRpcRequest(request.getContent())
                ? rpcHandler.apply(request.getContent()).thenApply(Message::valueOf)
                : CompletableFuture.completedFuture(
                        Message.valueOf(LeafTransfer.handle(request.getContent(), store, dispatcher)));
    }

    @Override
    protected CompletableFuture<TermIndex> copyFrom(RaftPeerProto leader) {
        peers.registerLeader(leader);
        return LeafTransfer.copyAsync(
                        peers,
                        leader.getId(),
                        leaf -> appendCopied(leaf, leader.getId().toStringUtf8()),
                        store)
                .thenApply(position -> onCopyComplete(requirePlausible(position)))
                .whenComplete((position, failure) -> onCopyFailed(failure));
    }

    /** Appends a leaf copied from a peer's store. An invalid one ends the copy, and the voter waits for another leader. */
    private void appendCopied(Leaf leaf, String leader) {
        AtomicBoolean invalid = new AtomicBoolean();
        applyLocked(() -> {
            if (leaf.index() != store.head().size()) {
                return;
            }
            if (!filter.acceptsCopy(leaf, leader)) {
                invalid.set(true);
                return;
            }
            observer.onEntry(leaf.index(), leaf.id(), leaf.publicPart());
            if (store.appendCopy(leaf.id(), leaf.term(), leaf.publicPart(), leaf.privatePart()) == leaf.index()) {
                onLeafAdded(leaf);
            }
        });
        if (invalid.get()) {
            throw new IllegalStateException(leader + " has sent an invalid leaf " + leaf.index());
        }
    }

    private TermIndex onCopyComplete(TermIndex position) {
        applyLocked(() -> {
            store.markApplied(position.getTerm(), position.getIndex());
            store.sync();
        });
        markDurable(position);
        return position;
    }

    /** Closes the voter if its store failed on the copy thread, which Raft would not notice. */
    private void onCopyFailed(Throwable failure) {
        if (failure instanceof CompletionException && failure.getCause() instanceof LedgerException cause) {
            if (cause instanceof LedgerException.DamagedStore) {
                failureListener.accept(cause);
            }
            closeVoter(failureListener);
        }
    }

    private TermIndex appliedPosition() {
        LogStore.RaftPosition applied = store.lastApplied();
        return applied.index() < 0
                ? TermIndex.valueOf(0, RaftLog.INVALID_LOG_INDEX)
                : TermIndex.valueOf(applied.term(), applied.index());
    }
}
