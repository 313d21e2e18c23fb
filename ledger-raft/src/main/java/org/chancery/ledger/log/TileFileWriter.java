package org.chancery.ledger.log;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.chancery.ledger.Leaf;
import org.chancery.ledger.verify.MerkleHasher;

/** Writes full tiles from the journal to files, one bundle at a time, since private parts may exceed memory. */
final class TileFileWriter {

    /** Largest bundle that is read in a single call. */
    static final long MAX_BULK_READ_BYTES = 16 * 1024 * 1024L;

    private final DiskIo disk;
    private final Path directory;
    private final LeafJournal journal;
    private final long firstLeaf;

    TileFileWriter(DiskIo disk, Path directory, LeafJournal journal, long firstLeaf) {
        this.disk = disk;
        this.directory = directory;
        this.journal = journal;
        this.firstLeaf = firstLeaf;
    }

    /** @param slots all leaves in the journal; they must fill whole tiles */
    void write(List<LogStoreState.Slot> slots, Map<TiledMerkleTree.TileId, byte[]> hashTiles) throws IOException {
        Map<Path, Iterable<byte[]>> files = new LinkedHashMap<>();
        for (int from = 0; from < slots.size(); from += TiledMerkleTree.WIDTH) {
            int to = from + TiledMerkleTree.WIDTH;
            long end = to < slots.size() ? slots.get(to).position() : journal.length();
            Bundle bundle = new Bundle(firstLeaf + from, slots.subList(from, to), end);
            long n = bundle.first / TiledMerkleTree.WIDTH;
            files.put(TilePath.privateParts(directory, n), bundle::privateFile);
            files.put(TilePath.entries(directory, n), bundle::entriesFile);
        }
        hashTiles.forEach(
                (tile, hashes) -> files.put(TilePath.hashes(directory, tile.level(), tile.index()), List.of(hashes)));
        for (Path file : files.keySet()) {
            disk.createDirectories(file.getParent());
        }
        try {
            disk.writeAtomically(files);
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    /** The leaves of one full tile. The private file must be requested before the entries file. */
    private final class Bundle {
        private final long first;
        private final List<LogStoreState.Slot> slots;
        private final long end;
        private List<Leaf> leaves = List.of();

        Bundle(long first, List<LogStoreState.Slot> slots, long end) {
            this.first = first;
            this.slots = slots;
            this.end = end;
        }

        Iterator<byte[]> privateFile() {
            leaves = end - slots.getFirst().position() <= MAX_BULK_READ_BYTES ? readAll() : readLazily();
            List<PrivateBundleHeader.Part> parts = leaves.stream()
                    .map(leaf -> new PrivateBundleHeader.Part(
                            leaf.term(),
                            leaf.id(),
                            leaf.privatePart().length,
                            PrivateBundleHeader.checksum(leaf.privatePart())))
                    .toList();
            byte[] header = new PrivateBundleHeader(first, parts).encode();
            return Stream.concat(Stream.of(header), leaves.stream().map(Leaf::privatePart))
                    .iterator();
        }

        Iterator<byte[]> entriesFile() {
            List<Leaf> read = leaves;
            leaves = List.of();
            return read.stream()
                    .map(leaf -> EntryBundle.encode(leaf.publicPart()))
                    .iterator();
        }

        /** Reads the bundle in one call, to avoid thousands of small reads. */
        private List<Leaf> readAll() {
            long start = slots.getFirst().position();
            try {
                byte[] bytes = journal.read(start, end);
                List<Leaf> read = new ArrayList<>(slots.size());
                for (LogStoreState.Slot slot : slots) {
                    Optional<JournalFrame> frame = LeafJournal.decodeFrame(bytes, (int) (slot.position() - start));
                    read.add(toLeaf(directory, frame, slot.position(), first + read.size()));
                }
                return read;
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        /** Returns a view that reads each leaf on access. */
        private List<Leaf> readLazily() {
            return new AbstractList<>() {
                @Override
                public Leaf get(int index) {
                    return read(directory, journal, slots.get(index).position(), first + index);
                }

                @Override
                public int size() {
                    return slots.size();
                }
            };
        }
    }

    /** Reads and verifies the leaf in the frame at this position. */
    static Leaf read(Path directory, LeafJournal journal, long position, long index) {
        try {
            return toLeaf(directory, journal.read(position), position, index);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Leaf toLeaf(Path directory, Optional<JournalFrame> frame, long position, long index) {
        if (frame.isPresent() && frame.get() instanceof JournalFrame.LeafAdded leaf && leaf.index() == index) {
            return new Leaf(index, leaf.term(), leaf.id(), leaf.publicPart(), leaf.privatePart());
        }
        throw StoreErrors.damagedJournal(directory, position, "leaf " + index + " does not match its checksum");
    }

    /** Reads only the public part and verifies it against the leaf hash. */
    static byte[] readPublic(Path directory, LeafJournal journal, long position, long index, byte[] leafHash) {
        try {
            return journal.readPublicPart(position)
                    .filter(part -> Arrays.equals(MerkleHasher.leaf(part), leafHash))
                    .orElseThrow(() -> StoreErrors.damagedJournal(
                            directory, position, "leaf " + index + " does not match its hash in the tree"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
