package org.chancery.ledger.raft.subjectkeys;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerProto;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.SnapshotManagementRequest;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.statemachine.TransactionContext;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.chancery.ledger.LedgerException;
import org.chancery.ledger.raft.storage.DurableStateMachine;
import org.chancery.ledger.raft.storage.RaftLogFiles;
import org.chancery.ledger.raft.storage.VoterDirectory;
import org.chancery.ledger.raft.transport.LeafTransfer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One voter's subject keys: the table, its snapshot file and the Raft log since the snapshot.
 *
 * <p><b>Erasure.</b> A key exists in at most three places: the table, the file and earlier Raft log entries. Applying
 * an erasure removes it from the table. The following {@link SubjectKeyChange.RollSegment} closes the segment that may
 * contain it, and makes this member rewrite the file and purge closed segments. An offline member does the same when it
 * applies the roll or copies the leader's table. A new term also closes the segment, so the next election cleans up
 * after a crash between erasure and roll.
 */
public final class SubjectKeyStateMachine extends DurableStateMachine {

    private static final Logger LOG = LoggerFactory.getLogger(SubjectKeyStateMachine.class);
    private static final long SNAPSHOT_TIMEOUT_MILLIS = 10_000;

    private final Path file;
    private final SubjectKeyTable table;
    private final SubjectKeyTransfer transfer;
    private final LeafTransfer.Source peers;
    private volatile boolean copying;
    /** Set if the file could not be rewritten; the next change retries. */
    private volatile boolean snapshotPending;

    private volatile Path logDirectory = Path.of("");
    private volatile ErasurePolicy policy = ErasurePolicy.NONE;

    /** Whether the voter began to close while a change was undecided. The next start replays it. Apply thread only. */
    private boolean abandoned;

    public SubjectKeyStateMachine(VoterDirectory directory, LeafTransfer.Source peers) {
        this.file = directory.subjectKeys();
        this.table = SubjectKeyTable.open(file);
        this.transfer = new SubjectKeyTransfer(table);
        this.peers = peers;
        startAfter(table.applied());
    }

    /** Returns the last Raft entry included in the snapshot file. */
    public static TermIndex applied(VoterDirectory directory) {
        return SubjectKeyTable.open(directory.subjectKeys()).applied();
    }

    /** Returns whether this voter knows that its group has committed anything. */
    public static boolean isInitialized(VoterDirectory directory) {
        return Files.exists(directory.subjectKeys());
    }

    /** Closes the voter if its file is damaged while it runs, because it could no longer serve or erase keys. */
    public void closeOnDamage(Consumer<LedgerException> failureListener) {
        onLogFailure(failureListener);
        table.onDamage(damage -> getServer().thenAccept(server -> {
            if (!server.getLifeCycleState().isClosingOrClosed()) { // otherwise its successor may own the file
                LOG.error("{} stops: {}", server.getId(), damage.getMessage());
                failureListener.accept(damage);
                closeVoter(failureListener);
            }
        }));
    }

    /** Sets the policy. Call it before Raft starts. */
    public void setPolicy(ErasurePolicy erasurePolicy) {
        policy = erasurePolicy;
    }

    public SubjectKeyTable table() {
        return table;
    }

    @Override
    public void initialize(RaftServer server, RaftGroupId groupId, RaftStorage storage) throws IOException {
        logDirectory = storage.getStorageDir().getCurrentDir().toPath();
        super.initialize(server, groupId, storage);
    }

    /** @throws IOException e.g. if the disk is full; Raft keeps its log until a later snapshot succeeds */
    @Override
    public synchronized long takeSnapshot() throws IOException {
        snapshotPending = true;
        try {
            TermIndex saved = table.save(file);
            snapshotPending = false;
            return markDurable(saved);
        } catch (LedgerException.DamagedStore e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    @Override
    public CompletableFuture<Message> applyTransaction(TransactionContext transaction) {
        LogEntryProto entry = transaction.getLogEntry();
        SubjectKeyChange change = findAllowedChange(entry).orElse(new SubjectKeyChange.Create(new TreeMap<>()));
        if (abandoned) {
            return CompletableFuture.failedFuture(new IOException("the voter is closing"));
        }
        table.apply(change, TermIndex.valueOf(entry.getTerm(), entry.getIndex()));
        updateLastAppliedTermIndex(entry.getTerm(), entry.getIndex());
        if (change instanceof SubjectKeyChange.Erase) {
            transfer.wipe();
        }
        if (change instanceof SubjectKeyChange.RollSegment || snapshotPending) {
            rewriteAndPurge();
        }
        return CompletableFuture.completedFuture(Message.EMPTY);
    }

    private Optional<SubjectKeyChange> findAllowedChange(LogEntryProto entry) {
        try {
            SubjectKeyChange change =
                    SubjectKeyChange.decode(entry.getStateMachineLogEntry().getLogData());
            boolean allowed = switch (change) {
                case SubjectKeyChange.Create(var keys) ->
                    keys.values().stream().allMatch(key -> key.length == SubjectKeyChange.KEY_BYTES);
                case SubjectKeyChange.Erase(String subject) -> awaitDecision(subject);
                case SubjectKeyChange.RollSegment _ -> true;
            };
            if (allowed || abandoned) {
                return Optional.of(change);
            }
        } catch (IllegalArgumentException malformed) {
            if (!policy.isActive()) {
                throw malformed;
            }
        }
        LOG.error(
                "Ignored an invalid change of the subject keys in term {}. No key was lost. That term's leader may be lying (docs/how-to/share-a-ledger.md)",
                entry.getTerm());
        return Optional.empty();
    }

    private boolean awaitDecision(String subject) {
        while (!abandoned) {
            try {
                return policy.allows(subject);
            } catch (LedgerException undecided) {
                abandoned = isClosing();
                LockSupport.parkNanos(LeafTransfer.RETRY_DELAY_NANOS / 10);
            }
        }
        return false;
    }

    @Override
    public void notifyTermIndexUpdated(long term, long index) {
        if (!abandoned) {
            table.applied(TermIndex.valueOf(term, index));
            super.notifyTermIndexUpdated(term, index);
        }
    }

    /** Does not advance the applied index: a snapshot notification carries a configuration that is far ahead. */
    @Override
    public void notifyConfigurationChanged(long term, long index, RaftConfigurationProto configuration) {
        // Copying the leader's table writes the file and drops the whole log anyway.
        if (!copying) {
            rewriteAndPurge();
        }
    }

    /** Forces a snapshot on the apply thread, regardless of the usual interval. */
    private void rewriteAndPurge() {
        RaftServer server = getServer().join();
        server.snapshotManagementAsync(SnapshotManagementRequest.newCreate(
                        ClientId.randomId(), server.getId(), getGroupId(), 1, SNAPSHOT_TIMEOUT_MILLIS, 1))
                .whenComplete((reply, failure) -> {
                    if (failure != null || !reply.isSuccess()) {
                        // Usually a shutdown; the next election triggers it again.
                        LOG.info(
                                "{} will rewrite its subject keys later: {} {}",
                                server.getId(),
                                reply,
                                String.valueOf(failure));
                    }
                });
    }

    /**
     * Handles four requests: an empty read barrier, a table chunk (see {@link SubjectKeyTransfer}), a slice (see
     * {@link SubjectKeyComparator}), or a check that everything up to an index (8 bytes) has been purged.
     */
    @Override
    public CompletableFuture<Message> query(Message request) {
        if (SubjectKeyComparator.isRequest(request.getContent())) {
            return CompletableFuture.completedFuture(
                    Message.valueOf(SubjectKeyComparator.handle(request.getContent(), table)));
        }
        ByteBuffer payload = request.getContent().asReadOnlyByteBuffer();
        return CompletableFuture.completedFuture(
                switch (payload.remaining()) {
                    case 0 -> Message.EMPTY;
                    case SubjectKeyTransfer.REQUEST_BYTES -> Message.valueOf(transfer.handle(payload));
                    default ->
                        Message.valueOf(ByteString.copyFrom(new byte[] {(byte) (isPurgedUpTo(payload) ? 1 : 0)}));
                });
    }

    private boolean isPurgedUpTo(ByteBuffer index) {
        long erasure = index.getLong();
        return durable().getIndex() >= erasure
                && RaftLogFiles.firstIndex(logDirectory)
                        .filter(first -> first <= erasure)
                        .isEmpty();
    }

    @Override
    protected CompletableFuture<TermIndex> copyFrom(RaftPeerProto leader) {
        peers.registerLeader(leader);
        CompletableFuture<TermIndex> done = new CompletableFuture<>();
        copying = true;
        Thread.ofPlatform().daemon().name("subject-keys-copy").start(() -> {
            try {
                SubjectKeyTable copy = SubjectKeyTransfer.fetch(peers, leader.getId());
                requirePlausible(copy.applied());
                if (policy.isActive() && !table.isKeptBy(copy, policy::allows)) {
                    throw new IOException("the leader's table drops or changes keys without an erasure in the ledger");
                }
                table.replaceWith(copy);
                transfer.wipe();
                takeSnapshot();
                done.complete(durable());
            } catch (IOException | RuntimeException e) {
                LOG.warn("Could not copy the subject key table; retrying: {}", e.toString());
                LockSupport.parkNanos(LeafTransfer.RETRY_DELAY_NANOS);
                done.completeExceptionally(e);
            } finally {
                copying = false;
            }
        });
        return done;
    }
}
