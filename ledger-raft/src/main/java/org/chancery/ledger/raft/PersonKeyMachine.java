package org.chancery.ledger.raft;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.proto.RaftProtos.RoleInfoProto;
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
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One voter's subject keys: an in-memory table, its snapshot file and the Raft log since the snapshot.
 *
 * <p><b>Erasure.</b> A key exists in at most three places: the table, the file and earlier Raft log entries. Applying
 * an erasure removes it from the table. The following {@link PersonKeyChange.Roll} closes the segment that may contain
 * it, and makes this member rewrite the file and purge closed segments. An offline member does the same when it applies
 * the roll or copies the leader's table. A new term also closes the segment, so the next election cleans up after a
 * crash between erasure and roll.
 */
final class PersonKeyMachine extends DurableMachine {

    private static final Logger LOG = LoggerFactory.getLogger(PersonKeyMachine.class);
    private static final long SNAPSHOT_MILLIS = 10_000;

    private final Path file;
    private final PersonKeyTable table;
    private final PersonKeyCopy copies;
    private final LeafCopy.Source peers;
    private volatile boolean copying;
    /** Set if the file could not be rewritten; the next change retries. */
    private volatile boolean owed;

    private volatile Path log = Path.of("");

    PersonKeyMachine(VoterFolder folder, LeafCopy.Source peers) {
        this.file = folder.personKeys();
        this.table = read(file);
        this.copies = new PersonKeyCopy(table);
        this.peers = peers;
        startAfter(table.applied());
    }

    /** Returns the last Raft entry included in the snapshot file. */
    static TermIndex applied(VoterFolder folder) {
        return read(folder.personKeys()).applied();
    }

    private static PersonKeyTable read(Path file) {
        Optional<byte[]> bytes = VoterFolder.read(file);
        try {
            return bytes.map(PersonKeyTable::decode).orElseGet(PersonKeyTable::new);
        } catch (IllegalArgumentException e) {
            throw new LedgerException.DamagedStore(
                    file.toString(),
                    0,
                    e.getMessage(),
                    "Nothing was changed; this voter will not use it. If the other voters are healthy, move this file away"
                            + " and restart: the voter copies the subject key table from them. Then destroy the"
                            + " file: a later erasure does not reach the keys in it");
        }
    }

    /** Returns whether this voter knows that its group has committed anything. */
    static boolean hasBegun(VoterFolder folder) {
        return Files.exists(folder.personKeys());
    }

    PersonKeyTable table() {
        return table;
    }

    @Override
    public void initialize(RaftServer server, RaftGroupId groupId, RaftStorage storage) throws IOException {
        log = storage.getStorageDir().getCurrentDir().toPath();
        super.initialize(server, groupId, storage);
    }

    /** @throws IOException e.g. if the disk is full; Raft keeps its log until a later snapshot succeeds */
    @Override
    public synchronized long takeSnapshot() throws IOException {
        byte[] bytes = table.encode();
        try {
            VoterFolder.writeDurably(file, bytes);
            owed = false;
        } catch (UncheckedIOException e) {
            owed = true;
            throw e.getCause();
        }
        return reached(PersonKeyTable.applied(bytes));
    }

    @Override
    public CompletableFuture<Message> applyTransaction(TransactionContext transaction) {
        LogEntryProto entry = transaction.getLogEntry();
        PersonKeyChange change =
                PersonKeyChange.decode(entry.getStateMachineLogEntry().getLogData());
        table.apply(change, TermIndex.valueOf(entry.getTerm(), entry.getIndex()));
        updateLastAppliedTermIndex(entry.getTerm(), entry.getIndex());
        if (change instanceof PersonKeyChange.Erase) {
            copies.forget();
        }
        if (change instanceof PersonKeyChange.Roll || owed) {
            rewriteAndPurge();
        }
        return CompletableFuture.completedFuture(Message.EMPTY);
    }

    @Override
    public void notifyTermIndexUpdated(long term, long index) {
        table.applied(TermIndex.valueOf(term, index));
        super.notifyTermIndexUpdated(term, index);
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
                        ClientId.randomId(), server.getId(), getGroupId(), 1, SNAPSHOT_MILLIS, 1))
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
     * Handles three requests: an empty read barrier, a table chunk (see {@link PersonKeyCopy}), or a check that
     * everything up to an index (8 bytes) has been purged.
     */
    @Override
    public CompletableFuture<Message> query(Message request) {
        ByteBuffer question = request.getContent().asReadOnlyByteBuffer();
        return CompletableFuture.completedFuture(
                switch (question.remaining()) {
                    case 0 -> Message.EMPTY;
                    case PersonKeyCopy.REQUEST_BYTES -> Message.valueOf(copies.answer(question));
                    default -> Message.valueOf(ByteString.copyFrom(new byte[] {(byte) (forgot(question) ? 1 : 0)}));
                });
    }

    private boolean forgot(ByteBuffer index) {
        long erasure = index.getLong();
        return durable().getIndex() >= erasure
                && RaftLogFiles.first(log).filter(first -> first <= erasure).isEmpty();
    }

    @Override
    public CompletableFuture<TermIndex> notifyInstallSnapshotFromLeader(RoleInfoProto role, TermIndex firstAvailable) {
        ByteString leader = role.getFollowerInfo().getLeaderInfo().getId().getId();
        peers.met(role.getFollowerInfo().getLeaderInfo().getId());
        CompletableFuture<TermIndex> done = new CompletableFuture<>();
        copying = true;
        Thread.ofPlatform().daemon().name("person-keys-copy").start(() -> {
            try {
                table.replaceBy(PersonKeyCopy.from(peers, leader));
                copies.forget();
                takeSnapshot();
                done.complete(durable());
            } catch (IOException | RuntimeException e) {
                LOG.warn("Could not copy the subject key table; retrying: {}", e.toString());
                LockSupport.parkNanos(LeafCopy.AGAIN_NANOS);
                done.completeExceptionally(e);
            } finally {
                copying = false;
            }
        });
        return done;
    }
}
