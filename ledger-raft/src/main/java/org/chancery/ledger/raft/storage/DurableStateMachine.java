package org.chancery.ledger.raft.storage;

import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerProto;
import org.apache.ratis.proto.RaftProtos.RoleInfoProto;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.statemachine.SnapshotInfo;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.apache.ratis.util.LifeCycle;
import org.chancery.ledger.DiskSpace;
import org.chancery.ledger.LedgerException;

/**
 * A state machine that persists its own state together with the applied Raft index. That state is its snapshot: taking
 * one syncs it to disk, after which Raft may purge its log up to that index.
 */
public abstract class DurableStateMachine extends BaseStateMachine {

    private final AtomicLong installedSnapshots = new AtomicLong();
    private volatile TermIndex durable;
    private volatile Consumer<LedgerException> logFailureListener = failure -> {};

    /** Registers the listener for a Raft log on a full disk. Raft keeps running, but can append nothing more. */
    protected final void onLogFailure(Consumer<LedgerException> listener) {
        logFailureListener = listener;
    }

    @Override
    public final void notifyLogFailed(Throwable cause, LogEntryProto entry) {
        if (DiskSpace.isCauseOf(cause)) { // not the writes that closing interrupts
            logFailureListener.accept(
                    new LedgerException.Unavailable("The Raft log cannot be written: the disk is full", cause));
        }
    }

    /** Makes Raft resume after this entry, which the persisted state includes. */
    protected final void startAfter(TermIndex onDisk) {
        durable = onDisk;
        setLastAppliedTermIndex(onDisk);
    }

    /**
     * Records that this entry is durable, unless a concurrent copy from a peer has already gone further.
     *
     * @return the result for {@link #takeSnapshot}, capped because a just-completed copy is ahead of Raft's applied
     *     index
     */
    protected final synchronized long markDurable(TermIndex onDisk) {
        if (onDisk.getIndex() > durable.getIndex()) {
            durable = onDisk;
        }
        return Math.min(onDisk.getIndex(), getLastAppliedTermIndex().getIndex());
    }

    /**
     * Closes all groups of this voter in the background, after a storage failure that Raft would not notice.
     *
     * @param failureListener notified if closing fails too
     */
    protected final void closeVoter(Consumer<LedgerException> failureListener) {
        getServer()
                .thenAccept(server -> Thread.ofPlatform()
                        .daemon()
                        .name("store-failed")
                        .start(() -> {
                            try {
                                server.close();
                            } catch (IOException e) {
                                failureListener.accept(
                                        new LedgerException.Unavailable("Voter did not close cleanly: " + e, e));
                            }
                        }));
    }

    /** Returns whether the voter, or its part of this group, has begun to close. */
    protected final boolean isClosing() {
        RaftServer server = getServer().getNow(null);
        return server != null
                && (server.getLifeCycleState().isClosingOrClosed()
                        || division().filter(group -> group.getInfo().isAlive()).isEmpty());
    }

    /** Returns the voter's part of this group; empty before it has joined and after it has left. */
    private Optional<RaftServer.Division> division() {
        RaftServer server = getServer().getNow(null);
        try {
            return server == null ? Optional.empty() : Optional.of(server.getDivision(getGroupId()));
        } catch (IOException leftTheGroup) {
            return Optional.empty();
        }
    }

    protected final TermIndex durable() {
        return durable;
    }

    @Override
    public void initialize(RaftServer server, RaftGroupId groupId, RaftStorage storage) throws IOException {
        getLifeCycle().startAndTransition(() -> super.initialize(server, groupId, storage), IOException.class);
    }

    /**
     * Starts to copy the leader's state, because its Raft log no longer has the entries that this voter needs.
     *
     * @return the last entry that the copy includes, once the copy is durable
     */
    protected abstract CompletableFuture<TermIndex> copyFrom(RaftPeerProto leader);

    @Override
    public final CompletableFuture<TermIndex> notifyInstallSnapshotFromLeader(
            RoleInfoProto role, TermIndex firstAvailable) {
        long before = installedSnapshots.get();
        CompletableFuture<TermIndex> copy =
                copyFrom(role.getFollowerInfo().getLeaderInfo().getId());
        division().ifPresent(group -> {
            SnapshotInstallCompleter completer = new SnapshotInstallCompleter(group, firstAvailable);
            copy.thenRun(() -> completer.start(() -> installedSnapshots.get() > before || isClosing()));
        });
        return copy;
    }

    /** Raft pauses a state machine only to load a copied snapshot. */
    @Override
    public final void pause() {
        installedSnapshots.incrementAndGet();
        getLifeCycle().transition(LifeCycle.State.PAUSING);
        getLifeCycle().transition(LifeCycle.State.PAUSED);
    }

    @Override
    public final void reinitialize() {
        getLifeCycle().startAndTransition(() -> setLastAppliedTermIndex(durable));
    }

    @Override
    public final SnapshotInfo getLatestSnapshot() {
        TermIndex position = durable;
        return position.getIndex() == RaftLog.INVALID_LOG_INDEX ? null : new AppliedSnapshotInfo(position);
    }

    /**
     * Returns whether a term or index from a peer leaves Raft room to count on. The limit grows with the clock, so a liar
     * cannot exhaust it.
     */
    public static boolean isPlausible(long termOrIndex) {
        return termOrIndex <= System.currentTimeMillis();
    }

    protected static TermIndex requirePlausible(TermIndex position) {
        if (!isPlausible(position.getTerm()) || !isPlausible(position.getIndex())) {
            throw new IllegalStateException("the leader claims to have applied the Raft entry " + position);
        }
        return position;
    }
}
