package org.chancery.ledger.log;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.chancery.ledger.AppendResult;
import org.chancery.ledger.Hash;
import org.chancery.ledger.Leaf;
import org.chancery.ledger.LedgerEntry;
import org.chancery.ledger.verify.MerkleHasher;

/**
 * The mutable state of a {@link LogStore}. Each change is written to the journal as a frame and then applied. Recovery
 * applies frames and finalises tiles with the same code. Not thread-safe: guarded by the store's lock.
 */
final class LogStoreState implements AutoCloseable {

    private final Path directory;
    private final DiskIo disk;
    private final FinalizationPolicy policy;
    private final DirectoryLock directoryLock;
    private final TileFileReader tileFiles;
    private final TiledMerkleTree tree;
    private final RecordIdIndex ids;
    private final List<Slot> slots = new ArrayList<>();
    private LeafJournal journal;
    private long base;
    private LogStore.RaftPosition lastApplied;
    private boolean writeIncomplete;

    /** A leaf in the journal. */
    record Slot(UUID id, long term, long position) {}

    /**
     * Determines when full tiles are moved out of the journal. They are batched because the cost is dominated by fsync,
     * which barely depends on the number of files. Each store decides independently; the tiles are identical.
     *
     * @param tiles number of full tiles that triggers it
     * @param bytes journal length that triggers it
     */
    record FinalizationPolicy(int tiles, long bytes) {
        static final FinalizationPolicy DEFAULT = new FinalizationPolicy(8, 32L * 1024 * 1024);

        private boolean isDue(int leaves, long journalLength) {
            return leaves > 0
                    && leaves % TiledMerkleTree.WIDTH == 0
                    && (leaves >= tiles * TiledMerkleTree.WIDTH || journalLength >= bytes);
        }
    }

    private LogStoreState(
            Path directory,
            DiskIo disk,
            FinalizationPolicy policy,
            DirectoryLock directoryLock,
            JournalFrame.Header header) {
        this.directory = directory;
        this.disk = disk;
        this.policy = policy;
        this.directoryLock = directoryLock;
        this.tileFiles = new TileFileReader(directory);
        this.tree = new TiledMerkleTree(tileFiles, header.base(), header.edges());
        this.ids = new RecordIdIndex(disk, directory);
        this.base = header.base();
        this.lastApplied = header.applied();
    }

    static LogStoreState open(Path directory, DiskIo disk, FinalizationPolicy policy) throws IOException {
        disk.createDirectories(directory);
        DirectoryLock directoryLock = DirectoryLock.acquire(directory);
        try {
            return openLocked(directory, disk, policy, directoryLock);
        } catch (IOException | RuntimeException e) {
            directoryLock.close();
            throw e;
        }
    }

    private static LogStoreState openLocked(
            Path directory, DiskIo disk, FinalizationPolicy policy, DirectoryLock directoryLock) throws IOException {
        Path file = directory.resolve("journal");
        if (!Files.exists(file)) {
            createJournal(directory, disk, file);
        }
        JournalScanResult scan = JournalScanResult.scan(directory, file);
        LogStoreState state = new LogStoreState(directory, disk, policy, directoryLock, scan.header());
        state.checkTileFiles(scan.header());
        state.ids.open(state.base, state.tileFiles);
        // The rename that put the journal here may not be durable yet, if a crash came right after it.
        disk.syncDirectory(directory);
        if (scan.needsRewrite()) {
            LeafJournal.rewrite(disk, file, scan.length());
        }
        state.journal = LeafJournal.open(disk, file, scan.length());
        try {
            long read = LeafJournal.scan(file, state::apply);
            if (read != scan.length()) {
                throw StoreErrors.damaged(directory, file, read, "its content changed between two reads");
            }
            state.finalizeTilesIfDue();
        } catch (IOException | RuntimeException e) {
            state.journal.close();
            throw e;
        }
        return state;
    }

    private static void createJournal(Path directory, DiskIo disk, Path file) throws IOException {
        for (String name : List.of("synced", "tile", "private")) {
            if (Files.exists(directory.resolve(name))) {
                throw StoreErrors.damaged(directory, file, 0, "it is missing");
            }
        }
        LeafJournal.replace(
                disk,
                file,
                new JournalFrame.Header(LogStore.RaftPosition.NONE, 0, new Hash(MerkleHasher.empty()), List.of()));
    }

    /** Checks the presence and size of all finalised files, and the edges and root in the journal header. */
    private void checkTileFiles(JournalFrame.Header header) {
        for (long n = 0; n < base / TiledMerkleTree.WIDTH; n++) {
            tileFiles.checkPresent(n);
        }
        long count = base;
        for (int level = 1; level <= header.edges().size(); level++) {
            count /= TiledMerkleTree.WIDTH;
            for (long n = count - header.edges().get(level - 1).size(); n < count; n++) {
                tree.check(new TiledMerkleTree.TileId(level - 1, n));
            }
        }
        if (!tree.root().equals(header.root())) {
            throw StoreErrors.damagedJournal(directory, 0, "its first frame is inconsistent");
        }
    }

    /**
     * Appends a Raft entry's records. Only the last frame marks the entry as applied, so after a crash between frames
     * Raft reapplies it and the existing ids are deduplicated.
     */
    List<Long> append(LogStore.RaftPosition entry, List<LedgerEntry> records) throws IOException {
        if (entry.index() <= lastApplied.index()) {
            return records.stream()
                    .map(record -> existingIndex(entry, record.id()))
                    .toList();
        }
        if (records.isEmpty()) {
            markApplied(entry);
        }
        List<Long> leaves = new ArrayList<>(records.size());
        for (int i = 0; i < records.size(); i++) {
            boolean last = i == records.size() - 1;
            LedgerEntry record = records.get(i);
            Optional<Long> existing = ids.find(record.id());
            leaves.add(existing.isPresent() ? existing.get() : add(last ? entry : lastApplied, entry.term(), record));
            if (last && existing.isPresent()) {
                markApplied(entry);
            }
        }
        return leaves;
    }

    private long existingIndex(LogStore.RaftPosition entry, UUID id) {
        return ids.find(id)
                .orElseThrow(() -> new IllegalArgumentException(
                        "Raft entry " + entry.index() + " was applied before, but not with record " + id));
    }

    long appendCopy(long term, LedgerEntry record) throws IOException {
        Optional<Long> existing = ids.find(record.id());
        return existing.isPresent() ? existing.get() : add(lastApplied, term, record);
    }

    private long add(LogStore.RaftPosition entry, long term, LedgerEntry record) throws IOException {
        long index = tree.size();
        write(new JournalFrame.LeafAdded(entry, term, index, record.id(), record.publicPart(), record.privatePart()));
        return index;
    }

    void markApplied(LogStore.RaftPosition entry) throws IOException {
        if (entry.index() > lastApplied.index()) {
            write(new JournalFrame.NoLeaf(entry));
        }
    }

    private void write(JournalFrame frame) throws IOException {
        writeIncomplete = true;
        apply(journal.append(frame), frame);
        finalizeTilesIfDue();
    }

    /** Completes a write, making the appended data readable. */
    void finishWrite() throws IOException {
        journal.flush();
        writeIncomplete = false;
    }

    /** Returns whether a write started but failed, so that memory and disk may differ. */
    boolean hasIncompleteWrite() {
        return writeIncomplete;
    }

    /** Applies a frame. This is the only place where state changes, both on write and on recovery. */
    private void apply(long position, JournalFrame frame) {
        switch (frame) {
            case JournalFrame.Header header -> requireInOrder(position == 0, position);
            case JournalFrame.NoLeaf entry -> requireInOrder(entry.applied().index() > lastApplied.index(), position);
            case JournalFrame.LeafAdded leaf -> {
                boolean monotonic = leaf.applied().index() > lastApplied.index()
                        || leaf.applied().equals(lastApplied);
                requireInOrder(monotonic && leaf.index() == tree.size(), position);
                tree.add(MerkleHasher.leaf(leaf.publicPart()));
                ids.add(leaf.id(), leaf.index());
                slots.add(new Slot(leaf.id(), leaf.term(), position));
            }
        }
        lastApplied = frame.applied();
    }

    private void requireInOrder(boolean inOrder, long position) {
        if (!inOrder) {
            throw StoreErrors.damagedJournal(directory, position, "its frames are out of order");
        }
    }

    /** Moves leaves out of the journal: writes each tile file atomically, then replaces the journal. */
    private void finalizeTilesIfDue() throws IOException {
        if (!policy.isDue(slots.size(), journal.length())) {
            return;
        }
        journal.flush();
        new TileFileWriter(disk, directory, journal, base).write(slots, tree.fullTiles());
        base = tree.size();
        ids.writeFullGroups(base);
        tree.releaseFullTiles();
        JournalFrame.Header header = new JournalFrame.Header(lastApplied, base, tree.root(), tree.upperEdges());
        Path file = directory.resolve("journal");
        LeafJournal.replace(disk, file, header);
        journal.close();
        journal = LeafJournal.open(disk, file, header.encode().length);
        slots.clear();
    }

    void sync() throws IOException {
        writeIncomplete = true;
        journal.sync();
        new JournalSyncMarker(base, journal.length()).write(disk, directory.resolve("synced"));
        finishWrite();
    }

    Path directory() {
        return directory;
    }

    LogStore.RaftPosition lastApplied() {
        return lastApplied;
    }

    TiledMerkleTree tree() {
        return tree;
    }

    List<Leaf> leaves(long from, long to) {
        List<Leaf> leaves = new ArrayList<>();
        long index = from;
        while (index < Math.min(to, base)) {
            long end = Math.min(Math.min(to, base), (index / TiledMerkleTree.WIDTH + 1) * TiledMerkleTree.WIDTH);
            leaves.addAll(tileFiles.leaves(index, end, tree));
            index = end;
        }
        for (; index < to; index++) {
            leaves.add(readFromJournal(index));
        }
        return leaves;
    }

    private Leaf readFromJournal(long index) {
        long position = slots.get((int) (index - base)).position();
        Leaf leaf = TileFileWriter.read(directory, journal, position, index);
        requireHash(index, leaf.publicPart(), position);
        return leaf;
    }

    private void requireHash(long index, byte[] publicPart, long position) {
        if (!Arrays.equals(MerkleHasher.leaf(publicPart), tree.leafHash(index))) {
            throw StoreErrors.damagedJournal(
                    directory, position, "leaf " + index + " does not match its hash in the tree");
        }
    }

    /** Reads public parts and verifies each against the tree. Corrupt private parts do not affect them. */
    List<byte[]> publicParts(long from, long to) {
        List<byte[]> parts = new ArrayList<>();
        long index = from;
        while (index < Math.min(to, base)) {
            long end = Math.min(Math.min(to, base), (index / TiledMerkleTree.WIDTH + 1) * TiledMerkleTree.WIDTH);
            parts.addAll(tileFiles.publicParts(index, end, tree));
            index = end;
        }
        for (; index < to; index++) {
            long position = slots.get((int) (index - base)).position();
            parts.add(TileFileWriter.readPublic(directory, journal, position, index, tree.leafHash(index)));
        }
        return parts;
    }

    Optional<AppendResult> find(UUID id) {
        return ids.find(id).map(index -> new AppendResult(id, index, term(index)));
    }

    private long term(long index) {
        if (index >= base) {
            return slots.get((int) (index - base)).term();
        }
        PrivateBundleHeader bundle = tileFiles.privateBundle(index / TiledMerkleTree.WIDTH);
        return bundle.parts().get((int) (index % TiledMerkleTree.WIDTH)).term();
    }

    /** Returns the number of finalised bundles. */
    long bundleCount() {
        return base / TiledMerkleTree.WIDTH;
    }

    /** Verifies a finalised bundle, its private parts and every tile that it completes. */
    void verifyBundle(long n) {
        long tiles = n + 1;
        tree.check(new TiledMerkleTree.TileId(0, n));
        for (int level = 1; tiles % TiledMerkleTree.WIDTH == 0; level++) {
            tiles /= TiledMerkleTree.WIDTH;
            tree.check(new TiledMerkleTree.TileId(level, tiles - 1));
        }
        PrivateBundleHeader bundle = tileFiles.privateBundle(n);
        tileFiles.checkPrivateLength(n, bundle);
        tileFiles.checkEntryLengths(n);
        // Private parts may be larger than memory.
        int batchSize = bundle.fileBytes() <= TileFileWriter.MAX_BULK_READ_BYTES ? TiledMerkleTree.WIDTH : 1;
        for (long from = n * TiledMerkleTree.WIDTH; from < (n + 1) * TiledMerkleTree.WIDTH; from += batchSize) {
            tileFiles.leaves(from, from + batchSize, tree);
        }
        for (int i = 0; i < TiledMerkleTree.WIDTH; i++) {
            ids.requireAt(bundle.parts().get(i).id(), bundle.firstLeaf() + i);
        }
    }

    /** Returns the number of leaves in tiles. The journal is replaced whenever it changes. */
    long base() {
        return base;
    }

    long journalLength() {
        return journal.length();
    }

    /** Verifies the journal frame at this position and returns the position of the next. */
    long verifyFrame(long position) {
        JournalFrame frame;
        try {
            frame = journal.read(position)
                    .orElseThrow(() -> StoreErrors.damagedJournal(directory, position, "a frame is corrupt"));
        } catch (IOException e) {
            throw StoreErrors.damagedJournal(directory, position, "it cannot be read: " + e);
        }
        requireInOrder(frame instanceof JournalFrame.Header == (position == 0), position);
        requireInOrder(frame instanceof JournalFrame.LeafAdded == isLeafPosition(position), position);
        if (frame instanceof JournalFrame.LeafAdded leaf) {
            requireInOrder(base <= leaf.index() && leaf.index() < tree.size(), position);
            requireInOrder(slots.get((int) (leaf.index() - base)).position() == position, position);
            requireHash(leaf.index(), leaf.publicPart(), position);
        }
        return position + JournalFrame.PREFIX + frame.body().length;
    }

    private boolean isLeafPosition(long position) {
        Slot at = new Slot(new UUID(0, 0), 0, position);
        return Collections.binarySearch(slots, at, Comparator.comparingLong(Slot::position)) >= 0;
    }

    @Override
    public void close() throws IOException {
        try (directoryLock) {
            journal.close();
        }
    }
}
