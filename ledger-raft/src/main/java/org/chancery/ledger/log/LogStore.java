package org.chancery.ledger.log;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import org.chancery.ledger.AppendResult;
import org.chancery.ledger.Hash;
import org.chancery.ledger.Leaf;
import org.chancery.ledger.Ledger;
import org.chancery.ledger.LedgerEntry;
import org.chancery.ledger.LedgerException;
import org.chancery.ledger.TileReader;
import org.chancery.ledger.TreeHead;

/**
 * One voter's permanent, append-only store of leaves and private parts, with the Merkle tree over the public parts.
 *
 * <p><b>Durability.</b> Appends are not fsynced, since a quorum has already fsynced the Raft log. After a crash or
 * power loss, the store opens with an exact prefix of what was applied, no shorter than at the last {@link #sync}, and
 * Raft must reapply from {@link #lastApplied}. Before purging the Raft log, call {@link #sync} and purge nothing beyond
 * the index applied at that time.
 *
 * <p><b>Idempotence.</b> An entry at or below the last applied Raft index, or with an id already in the log, adds no
 * leaf.
 *
 * <p><b>Threading.</b> Thread-safe; writes are serialised and appear atomic to readers.
 *
 * <p><b>Errors.</b> Reading an altered file throws {@link LedgerException.DamagedStore}. After a failed write, every
 * call throws {@link LedgerException.Unavailable} until the store is reopened.
 */
public final class LogStore implements TileReader, AutoCloseable {

    private final ReadWriteLock lock = new ReentrantReadWriteLock();
    private final LogStoreState state;
    private boolean closed;
    private Optional<Exception> failure = Optional.empty();

    /**
     * The position of an applied Raft entry.
     *
     * @param term its Raft term
     * @param index its Raft index; -1 with term 0 if nothing was applied yet
     */
    public record RaftPosition(long term, long index) {
        static final RaftPosition NONE = new RaftPosition(0, -1);
    }

    private LogStore(LogStoreState state) {
        this.state = state;
    }

    /**
     * Opens or creates the store and truncates a torn, unsynced journal tail. Verifies the journal, the presence and
     * size of all finalised files, and the right edge of the tree; {@link #verifyAll} verifies the rest.
     *
     * @throws LedgerException.DamagedStore if synced data is lost; nothing was changed
     * @throws LedgerException.Unavailable if the directory is inaccessible or open in another store
     */
    public static LogStore open(Path directory) {
        return open(directory, new FileSystemDiskIo(directory));
    }

    static LogStore open(Path directory, DiskIo disk) {
        return open(directory, disk, LogStoreState.FinalizationPolicy.DEFAULT);
    }

    static LogStore open(Path directory, DiskIo disk, LogStoreState.FinalizationPolicy policy) {
        try {
            return new LogStore(LogStoreState.open(directory, disk, policy));
        } catch (IOException e) {
            throw new LedgerException.Unavailable("The ledger store in " + directory + " cannot be opened: " + e, e);
        }
    }

    /**
     * Appends the leaves of one Raft entry in a single write.
     *
     * @param records in leaf order; if empty, only the Raft position is recorded
     * @return each record's leaf index; the existing one for a duplicate id
     * @throws IllegalArgumentException if the Raft entry was already applied and produced no leaf with such an id;
     *     nothing was changed
     * @throws LedgerException.TooLarge nothing was changed
     */
    public List<Long> append(long term, long raftIndex, List<LedgerEntry> records) {
        records.forEach(LogStore::requireSizes);
        return mutate(() -> state.append(new RaftPosition(term, raftIndex), records));
    }

    /** Appends the one leaf of a Raft entry; see {@link #append(long, long, List)}. */
    public long append(UUID id, long term, long raftIndex, byte[] publicPart, byte[] privatePart) {
        return append(term, raftIndex, List.of(new LedgerEntry(id, publicPart, privatePart)))
                .getFirst();
    }

    /**
     * Appends a leaf copied from a peer without advancing the applied position. Call {@link #markApplied} when the copy
     * is complete; until then, reapplied Raft entries are deduplicated against the copied leaves.
     *
     * @param term Raft term of the entry that produced the leaf
     * @return its leaf index; the existing one for a duplicate id
     */
    public long appendCopy(UUID id, long term, byte[] publicPart, byte[] privatePart) {
        LedgerEntry record = new LedgerEntry(id, publicPart, privatePart);
        requireSizes(record);
        return mutate(() -> state.appendCopy(term, record));
    }

    /** Records a Raft entry that produces no leaf: a rejected entry, a configuration change or a no-op. */
    public void markApplied(long term, long raftIndex) {
        mutate(() -> {
            state.markApplied(new RaftPosition(term, raftIndex));
            return raftIndex;
        });
    }

    /** Returns the position of the last Raft entry applied to this store. */
    public RaftPosition lastApplied() {
        return read(state::lastApplied);
    }

    /** Returns the store's directory. */
    public Path directory() {
        return state.directory();
    }

    /** Makes all previous writes durable. */
    public void sync() {
        mutate(() -> {
            state.sync();
            return 0L;
        });
    }

    /** Number of leaves. */
    public long size() {
        return read(() -> state.tree().size());
    }

    /** Size and root. */
    public TreeHead head() {
        return read(() -> new TreeHead(state.tree().size(), state.tree().root()));
    }

    /** @throws IllegalArgumentException if there is no such leaf */
    public Leaf leaf(long index) {
        return read(() -> {
            requireRange(index, index + 1);
            return state.leaves(index, index + 1).getFirst();
        });
    }

    /** Returns the leaves {@code [from, to)} in order, fewer at the end of the log. */
    public List<Leaf> leaves(long from, long to) {
        return readRange(from, to, state::leaves);
    }

    /**
     * Returns the public parts of leaves {@code [from, to)}, fewer at the end of the log, without reading private
     * parts.
     */
    public List<byte[]> publicParts(long from, long to) {
        return readRange(from, to, state::publicParts);
    }

    private <T> List<T> readRange(long from, long to, BiFunction<Long, Long, List<T>> reader) {
        return read(() -> {
            long end = Math.min(to, state.tree().size());
            if (from >= end) {
                return List.of();
            }
            requireRange(from, end);
            return reader.apply(from, end);
        });
    }

    /** The leaf that holds this record. */
    public Optional<AppendResult> find(UUID id) {
        return read(() -> state.find(id));
    }

    /** RFC 9162 §2.1.3.1. @throws IllegalArgumentException unless {@code index < size <= } the log's size */
    public List<Hash> inclusionProof(long index, long size) {
        return read(() -> state.tree().inclusionProof(index, size));
    }

    /** RFC 9162 §2.1.4.1. @throws IllegalArgumentException unless {@code from <= to <= } the log's size */
    public List<Hash> consistencyProof(long from, long to) {
        return read(() -> state.tree().consistencyProof(from, to));
    }

    /** Returns the root of the tree at the given size. */
    public Hash root(long size) {
        return read(() -> {
            requireRange(0, size);
            return state.tree().root(size);
        });
    }

    @Override
    public byte[] tile(int level, long index, int width) {
        return read(() -> {
            requireTile(index, width);
            return state.tree().tile(new TiledMerkleTree.TileId(level, index), width);
        });
    }

    @Override
    public byte[] entries(long index, int width) {
        return read(() -> {
            requireTile(index, width);
            long from = index * TiledMerkleTree.WIDTH;
            requireRange(from, from + width);
            return EntryBundle.join(state.publicParts(from, from + width).stream()
                    .map(EntryBundle::encode)
                    .toList());
        });
    }

    private void requireTile(long index, int width) {
        if (width < 1 || width > WIDTH || index < 0 || index > state.tree().size() / WIDTH) {
            throw new IllegalArgumentException("no tile " + index + " of width " + width);
        }
    }

    /**
     * Verifies every byte of the store against the tree and its checksums. Concurrent appends wait for at most one
     * bundle or journal frame; data appended during the call may be skipped.
     *
     * @throws LedgerException.DamagedStore naming the first corrupt file
     */
    public void verifyAll() {
        LogStoreScrubber check = read(() -> new LogStoreScrubber(state));
        while (read(check::step)) {
            // each step takes the lock separately
        }
    }

    /** Closes the files after a {@link #sync}, unless a write has failed before. */
    @Override
    public void close() {
        Lock writeLock = lock.writeLock();
        writeLock.lock();
        try (state) {
            if (!closed && failure.isEmpty() && !state.hasIncompleteWrite()) {
                state.sync();
            }
        } catch (IOException e) {
            throw new LedgerException.Unavailable("The ledger store could not be closed cleanly: " + e, e);
        } finally {
            closed = true;
            writeLock.unlock();
        }
    }

    private <T> T mutate(Mutation<T> mutation) {
        Lock writeLock = lock.writeLock();
        writeLock.lock();
        try {
            requireUsable();
            T result = mutation.run();
            state.finishWrite();
            return result;
        } catch (IOException | RuntimeException e) {
            if (!state.hasIncompleteWrite()) {
                throw e instanceof RuntimeException rejection ? rejection : unusable(e);
            }
            // The disk may now be ahead of memory; only reopening reconciles them.
            failure = failure.or(() -> Optional.of(e));
            throw e instanceof LedgerException known ? known : unusable(e);
        } finally {
            writeLock.unlock();
        }
    }

    private <T> T read(Supplier<T> query) {
        Lock readLock = lock.readLock();
        readLock.lock();
        try {
            requireUsable();
            return query.get();
        } finally {
            readLock.unlock();
        }
    }

    private void requireUsable() {
        if (closed) {
            throw new LedgerException.Unavailable("The ledger store is closed");
        }
        failure.ifPresent(e -> {
            throw unusable(e);
        });
        if (state.hasIncompleteWrite()) { // e.g. after an uncaught VirtualMachineError
            throw unusable(new IllegalStateException("an earlier write did not complete"));
        }
    }

    private static LedgerException unusable(Exception e) {
        return new LedgerException.Unavailable(
                "The ledger store could not be written (" + e + "): nothing can be appended until its voter restarts",
                e);
    }

    private void requireRange(long from, long to) {
        long size = state.tree().size();
        if (from < 0 || to < from || to > size) {
            throw new IllegalArgumentException("no leaves " + from + " to " + to + ": the log has " + size);
        }
    }

    /** @throws LedgerException.TooLarge if a part is longer than the log accepts */
    public static void requireSizes(LedgerEntry record) {
        requireSize("public", record.publicPart().length, Ledger.MAX_PUBLIC_BYTES);
        requireSize("private", record.privatePart().length, Ledger.MAX_PRIVATE_BYTES);
    }

    private static void requireSize(String part, long bytes, long max) {
        if (bytes > max) {
            throw new LedgerException.TooLarge(part, bytes, max);
        }
    }

    @FunctionalInterface
    private interface Mutation<T> {
        T run() throws IOException;
    }
}
