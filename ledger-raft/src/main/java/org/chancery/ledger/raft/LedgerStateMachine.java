package org.chancery.ledger.raft;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Function;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.proto.RaftProtos.RoleInfoProto;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.statemachine.TransactionContext;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.chancery.ledger.Entry;
import org.chancery.ledger.Leaf;
import org.chancery.ledger.LedgerException;
import org.chancery.ledger.log.LogStore;

/**
 * Appends every committed record to this voter's permanent store, producing the same leaf on every voter.
 *
 * <p>Results depend only on the Raft log. A record produces no leaf if it reaches the log in a different term from the
 * one it was decided in, or if it is a duplicate. A Raft entry may carry several records, each checked separately. The
 * applied Raft index is stored with the leaf, so a restart resumes there and reapplying is idempotent.
 *
 * <p>The store is the snapshot: taking one syncs it. A voter that needs purged entries copies the leaves from the
 * leader's store ({@link LeafCopy}).
 */
final class LedgerStateMachine extends DurableMachine {

    private final LogStore store;
    private final NodeWatch nodes;
    private final LeafDelivery delivery;
    private final Function<ByteString, CompletableFuture<ByteString>> questions;
    private final Runnable advanced;
    private final LeafCopy.Source peers;
    private final Consumer<LedgerException> broken;

    /**
     * @param nodes notified of entries and configurations that may affect the cluster
     * @param questions handles peer requests outside the log
     * @param advanced called on the apply thread after each new leaf
     * @param peers source of leaves that the leader's Raft log no longer has
     * @param broken notified when this voter can no longer apply entries; Raft then closes it
     */
    LedgerStateMachine(
            LogStore store,
            NodeWatch nodes,
            LeafDelivery delivery,
            Function<ByteString, CompletableFuture<ByteString>> questions,
            Runnable advanced,
            LeafCopy.Source peers,
            Consumer<LedgerException> broken) {
        this.store = store;
        this.nodes = nodes;
        this.delivery = delivery;
        this.questions = questions;
        this.advanced = advanced;
        this.peers = peers;
        this.broken = broken;
        // Recovered data may not be durable yet, and Raft is about to rely on it.
        store.sync();
        startAfter(applied());
    }

    @Override
    public long takeSnapshot() {
        AtomicReference<TermIndex> reached = new AtomicReference<>();
        inOrder(() -> {
            reached.set(applied());
            store.sync();
        });
        return reached(reached.get());
    }

    /**
     * Rejects withdrawn proposals early, because a later rejection leaks one of the leader's pending-request permits;
     * see {@link RaftSettings}.
     */
    @Override
    public TransactionContext startTransaction(RaftClientRequest request) throws IOException {
        TransactionContext transaction = super.startTransaction(request);
        List<Proposal> proposals = ProposalBatch.decode(request.getMessage().getContent());
        return proposals.stream().anyMatch(one -> delivery.withdrawn(one.entry().id()))
                ? transaction.setException(new Proposing.Withdrawn())
                : transaction.setStateMachineContext(proposals);
    }

    @Override
    public TransactionContext preAppendTransaction(TransactionContext transaction) throws IOException {
        List<Proposal> proposals = proposals(transaction);
        for (int i = 0; i < proposals.size(); i++) {
            if (!delivery.propose(proposals.get(i).entry().id())) {
                proposals
                        .subList(0, i)
                        .forEach(other -> delivery.notProposed(other.entry().id()));
                throw new Proposing.Withdrawn();
            }
        }
        return transaction;
    }

    @SuppressWarnings("unchecked") // set by startTransaction
    private static List<Proposal> proposals(TransactionContext transaction) {
        return (List<Proposal>) transaction.getStateMachineContext();
    }

    @Override
    public CompletableFuture<Message> applyTransaction(TransactionContext transaction) {
        LogEntryProto raftEntry = transaction.getLogEntry();
        List<Proposal> proposals =
                ProposalBatch.decode(raftEntry.getStateMachineLogEntry().getLogData());
        inOrder(() -> apply(proposals, raftEntry.getTerm(), raftEntry.getIndex()));
        updateLastAppliedTermIndex(raftEntry.getTerm(), raftEntry.getIndex());
        return CompletableFuture.completedFuture(Message.EMPTY);
    }

    /** Applies a change under the dispatcher's lock. A failure is reported and stops this voter only. */
    private void inOrder(Runnable change) {
        try {
            synchronized (delivery) {
                change.run();
            }
        } catch (LedgerException e) {
            broken.accept(e);
            throw e;
        } catch (RuntimeException e) {
            broken.accept(new LedgerException.Unavailable("This voter cannot apply an entry of the log: " + e, e));
            throw e;
        }
    }

    private void apply(List<Proposal> proposals, long term, long index) {
        List<Entry> records = new ArrayList<>(proposals.size());
        for (Proposal proposal : proposals) {
            if (proposal.decidedIn() == term) {
                records.add(proposal.entry());
            } else {
                delivery.refused(proposal.entry().id(), new LedgerException.StaleTerm(proposal.decidedIn(), term));
            }
        }
        long next = store.size();
        for (int i = 0; i < records.size(); i++) {
            nodes.read(next + i, records.get(i).id(), records.get(i).publicPart());
        }
        List<Long> leaves = store.append(term, index, records);
        for (int i = 0; i < leaves.size(); i++) {
            Entry entry = records.get(i);
            if (leaves.get(i) == next) {
                added(new Leaf(next++, term, entry.id(), entry.publicPart(), entry.privatePart()));
            } else {
                delivery.repeated(store.find(entry.id()).orElseThrow());
            }
        }
    }

    private void added(Leaf leaf) {
        delivery.committed(leaf);
        advanced.run();
    }

    @Override
    public void notifyTermIndexUpdated(long term, long index) {
        inOrder(() -> store.applied(term, index));
        super.notifyTermIndexUpdated(term, index);
    }

    /** Ignores out-of-order configurations: a voter copying leaves receives a later one before the earlier ones. */
    @Override
    public void notifyConfigurationChanged(long term, long index, RaftConfigurationProto configuration) {
        inOrder(() -> {
            if (store.lastApplied().index() == index - 1) {
                nodes.voting(configuration);
            }
        });
    }

    @Override
    public CompletableFuture<Message> query(Message request) {
        return Questions.isOne(request.getContent())
                ? questions.apply(request.getContent()).thenApply(Message::valueOf)
                : CompletableFuture.completedFuture(
                        Message.valueOf(LeafCopy.answer(request.getContent(), store, delivery)));
    }

    @Override
    public CompletableFuture<TermIndex> notifyInstallSnapshotFromLeader(RoleInfoProto role, TermIndex firstAvailable) {
        peers.met(role.getFollowerInfo().getLeaderInfo().getId());
        return LeafCopy.inBackground(
                        peers, role.getFollowerInfo().getLeaderInfo().getId().getId(), this::copied, store)
                .thenApply(this::copyComplete)
                .whenComplete((reached, failure) -> copyFailed(failure));
    }

    /** Appends a leaf copied from a peer's store. */
    private void copied(Leaf leaf) {
        inOrder(() -> {
            if (leaf.index() != store.head().size()) {
                return;
            }
            nodes.read(leaf.index(), leaf.id(), leaf.publicPart());
            if (store.copy(leaf.id(), leaf.term(), leaf.publicPart(), leaf.privatePart()) == leaf.index()) {
                added(leaf);
            }
        });
    }

    private TermIndex copyComplete(TermIndex reached) {
        inOrder(() -> {
            store.applied(reached.getTerm(), reached.getIndex());
            store.sync();
        });
        reached(reached);
        return reached;
    }

    /** Closes the voter if its store failed on the copy thread, which Raft would not notice. */
    private void copyFailed(Throwable failure) {
        if (failure instanceof CompletionException && failure.getCause() instanceof LedgerException cause) {
            if (cause instanceof LedgerException.DamagedStore) {
                broken.accept(cause);
            }
            getServer()
                    .thenAccept(server -> Thread.ofPlatform()
                            .daemon()
                            .name("store-failed")
                            .start(() -> {
                                try {
                                    server.close();
                                } catch (IOException e) {
                                    broken.accept(
                                            new LedgerException.Unavailable("Voter did not close cleanly: " + e, e));
                                }
                            }));
        }
    }

    private TermIndex applied() {
        LogStore.Applied applied = store.lastApplied();
        return applied.index() < 0
                ? TermIndex.valueOf(0, RaftLog.INVALID_LOG_INDEX)
                : TermIndex.valueOf(applied.term(), applied.index());
    }
}
