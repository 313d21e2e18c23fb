package org.chancery.ledger.raft.transport;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.apache.ratis.proto.RaftProtos.RaftPeerProto;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.thirdparty.com.google.protobuf.UnsafeByteOperations;
import org.chancery.ledger.Hash;
import org.chancery.ledger.Leaf;
import org.chancery.ledger.LedgerException;
import org.chancery.ledger.log.LogStore;

/**
 * Catches up a voter that is behind the start of the leader's Raft log, by copying the missing leaves from the leader's
 * store in chunks.
 *
 * <p>Request: first leaf wanted (8 bytes), and one more byte if only the root is wanted. Response: the store's applied Raft term (8) and index (8), its leaf count
 * (8), the root over the leaves before the first one wanted, or over all if there are fewer (32), then for each leaf:
 * term (8), id (16), length (4) and bytes of the public part, length (4) and bytes of the private part.
 */
public final class LeafTransfer {

    /** A response ends with the leaf that reaches this size. */
    private static final int CHUNK_BYTES = 1 << 20;

    private static final int READ_BATCH_SIZE = 16;

    /** Delay before retrying a failed copy. */
    public static final long RETRY_DELAY_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** Sends a request to a peer and returns its response. */
    @FunctionalInterface
    public interface Source {
        ByteString request(ByteString peerId, ByteString request) throws IOException;

        /** Registers the leader's address, since a leader being replaced is no longer in the node list. */
        default void registerLeader(RaftPeerProto leader) {}
    }

    private record Chunk(TermIndex applied, long size, Hash root, List<Leaf> leaves) {}

    private LeafTransfer() {}

    /**
     * Copies on a background thread.
     *
     * @return the last Raft entry that the copy includes
     */
    public static CompletableFuture<TermIndex> copyAsync(
            Source source, ByteString leader, Consumer<Leaf> consumer, LogStore store) {
        CompletableFuture<TermIndex> done = new CompletableFuture<>();
        Thread.ofPlatform().daemon().name("leaf-copy").start(() -> {
            try {
                done.complete(copy(source, leader, consumer, store));
            } catch (IOException | RuntimeException e) {
                // Back off, because the leader retries immediately.
                LockSupport.parkNanos(RETRY_DELAY_NANOS);
                done.completeExceptionally(e);
            }
        });
        return done;
    }

    private static TermIndex copy(Source source, ByteString leader, Consumer<Leaf> consumer, LogStore store)
            throws IOException {
        while (true) {
            long from = store.head().size();
            Chunk chunk = fetchChunk(source, leader, from);
            requireSameRoot(store, Math.min(from, chunk.size()), chunk.root());
            chunk.leaves().forEach(consumer);
            long reached = store.head().size();
            if (reached >= chunk.size()) {
                return chunk.applied();
            }
            if (chunk.leaves().isEmpty()) {
                throw new IOException("the leader says it has " + chunk.size() + " leaves and sent none");
            }
            if (reached == from) {
                throw damaged(store, "it already holds a record that the leader has at a later index");
            }
        }
    }

    /** Returns a peer's leaf count. */
    public static long fetchSize(Source source, ByteString peer) throws IOException {
        return fetchChunk(source, peer, Long.MAX_VALUE).size();
    }

    /** Returns the root over a peer's first leaves, or over all if it has fewer. */
    public static Hash fetchRoot(Source source, ByteString peer, long size) throws IOException {
        ByteString request = wrap(ByteBuffer.allocate(Long.BYTES + 1).putLong(size));
        return decode(source.request(peer, request), size).root();
    }

    /** Fetches one chunk of a peer's leaves, starting at this index. */
    public static List<Leaf> fetchLeaves(Source source, ByteString peer, long from) throws IOException {
        List<Leaf> leaves = fetchChunk(source, peer, from).leaves();
        if (leaves.isEmpty()) {
            throw new IOException("entry " + from + " was not sent");
        }
        return leaves;
    }

    private static Chunk fetchChunk(Source source, ByteString peer, long from) throws IOException {
        return decode(source.request(peer, wrap(ByteBuffer.allocate(Long.BYTES).putLong(from))), from);
    }

    /** Checks the common prefix, since copying onto different leaves would fork the log. */
    private static void requireSameRoot(LogStore store, long size, Hash leaderRoot) {
        Hash own = store.root(size);
        if (!own.equals(leaderRoot)) {
            throw damaged(
                    store,
                    "the root over its first " + size + " leaves is " + own + ", the leader's is " + leaderRoot
                            + ": one of the two was altered");
        }
    }

    private static LedgerException.DamagedStore damaged(LogStore store, String problem) {
        return new LedgerException.DamagedStore(
                store.directory().toString(),
                0,
                problem,
                "Nothing more was copied. Compare the roots of the other voters and of the witnesses. If they agree with"
                        + " the leader's, move the directory " + store.directory()
                        + " away, keep it as evidence and start"
                        + " again: the voter then gets the whole log from the leader. Otherwise the leader's store is"
                        + " the one to move away");
    }

    /** Returns a request for the peer's position only, without leaves. */
    public static ByteString headRequest() {
        return ByteString.copyFrom(
                ByteBuffer.allocate(Long.BYTES).putLong(Long.MAX_VALUE).flip());
    }

    /** Handles a request on the serving peer. */
    public static ByteString handle(ByteString request, LogStore store, Object applyLock) {
        long from = request.asReadOnlyByteBuffer().getLong();
        LogStore.RaftPosition applied;
        long size;
        synchronized (applyLock) {
            applied = store.lastApplied();
            size = store.head().size();
        }
        List<ByteString> pieces = new ArrayList<>();
        pieces.add(wrap(ByteBuffer.allocate(3 * Long.BYTES + Hash.LENGTH)
                .putLong(applied.term())
                .putLong(applied.index())
                .putLong(size)
                .put(store.root(Math.min(from, size)).bytes())));
        int bytes = 0;
        for (long next = from; request.size() == Long.BYTES && next < size && bytes < CHUNK_BYTES; ) {
            for (Leaf leaf : store.leaves(next, Math.min(size, next + READ_BATCH_SIZE))) {
                ByteString piece = encode(leaf);
                pieces.add(piece);
                bytes += piece.size();
                next++;
                if (bytes >= CHUNK_BYTES) {
                    break;
                }
            }
        }
        return ByteString.copyFrom(pieces);
    }

    private static ByteString encode(Leaf leaf) {
        return wrap(ByteBuffer.allocate(32 + leaf.publicPart().length + leaf.privatePart().length)
                .putLong(leaf.term())
                .putLong(leaf.id().getMostSignificantBits())
                .putLong(leaf.id().getLeastSignificantBits())
                .putInt(leaf.publicPart().length)
                .put(leaf.publicPart())
                .putInt(leaf.privatePart().length)
                .put(leaf.privatePart()));
    }

    private static Chunk decode(ByteString response, long from) {
        ByteBuffer in = response.asReadOnlyByteBuffer();
        TermIndex applied = TermIndex.valueOf(in.getLong(), in.getLong());
        long size = in.getLong();
        byte[] root = new byte[Hash.LENGTH];
        in.get(root);
        List<Leaf> leaves = new ArrayList<>();
        while (in.hasRemaining()) {
            long term = in.getLong();
            UUID id = new UUID(in.getLong(), in.getLong());
            leaves.add(new Leaf(from + leaves.size(), term, id, readBytes(in), readBytes(in)));
        }
        return new Chunk(applied, size, new Hash(root), leaves);
    }

    private static byte[] readBytes(ByteBuffer in) {
        byte[] bytes = new byte[Objects.checkIndex(in.getInt(), in.remaining() + 1)];
        in.get(bytes);
        return bytes;
    }

    private static ByteString wrap(ByteBuffer written) {
        return UnsafeByteOperations.unsafeWrap(written.array());
    }
}
