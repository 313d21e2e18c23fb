package org.chancery.ledger.log;

import java.io.FileInputStream;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.chancery.ledger.Hash;
import org.chancery.ledger.Leaf;
import org.chancery.ledger.LedgerException;
import org.chancery.ledger.verify.MerkleHasher;

/** Reads finalised hash tiles and bundles. Invalid data is reported as damage and never returned. */
final class TileFileReader implements TiledMerkleTree.TileSource {

    private static final int TILE_BYTES = TiledMerkleTree.WIDTH * Hash.LENGTH;

    /** At 1 KB each, they cover half a million leaves. */
    private static final int CACHED_BUNDLES = 2_048;

    private final Path directory;

    /** Entry offsets by bundle, so that reading one leaf does not read up to 16 MB while appends wait. */
    private final Map<Long, int[]> entryOffsets = LruMaps.create(CACHED_BUNDLES);

    TileFileReader(Path directory) {
        this.directory = directory;
    }

    @Override
    public byte[] read(TiledMerkleTree.TileId tile) {
        Path file = file(tile);
        byte[] bytes = readAll(file);
        if (bytes.length != TILE_BYTES) {
            throw StoreErrors.damaged(
                    directory,
                    file,
                    Math.min(bytes.length, TILE_BYTES),
                    "a full tile has " + TILE_BYTES + " bytes, this has " + bytes.length);
        }
        return bytes;
    }

    @Override
    public LedgerException.DamagedStore damaged(TiledMerkleTree.TileId tile, List<byte[]> hashes) {
        return StoreErrors.damaged(
                directory,
                file(tile),
                (long) firstMismatch(tile, hashes) * Hash.LENGTH,
                "its root does not match the hash in its parent tile");
    }

    /** Finds the first hash that does not match the entry or tile below it; 0 if those are damaged too. */
    private int firstMismatch(TiledMerkleTree.TileId tile, List<byte[]> hashes) {
        try {
            List<byte[]> below = tile.level() == 0 ? entryHashes(tile.index()) : tileHashes(tile);
            return IntStream.range(0, hashes.size())
                    .filter(i -> !Arrays.equals(hashes.get(i), below.get(i)))
                    .findFirst()
                    .orElse(0);
        } catch (LedgerException.DamagedStore alsoDamaged) {
            return 0;
        }
    }

    private List<byte[]> entryHashes(long n) {
        byte[] bundle = readAll(TilePath.entries(directory, n));
        return EntryBundle.decode(bundle, 0, parseOffsets(n, bundle), 0, TiledMerkleTree.WIDTH).stream()
                .map(MerkleHasher::leaf)
                .toList();
    }

    private List<byte[]> tileHashes(TiledMerkleTree.TileId tile) {
        return LongStream.range(tile.index() * TiledMerkleTree.WIDTH, (tile.index() + 1) * TiledMerkleTree.WIDTH)
                .mapToObj(below -> MerkleProofBuilder.fold(
                        TiledMerkleTree.split(read(new TiledMerkleTree.TileId(tile.level() - 1, below)))))
                .toList();
    }

    /** The header of bundle {@code n}. */
    PrivateBundleHeader privateBundle(long n) {
        Path file = TilePath.privateParts(directory, n);
        byte[] header;
        try (FileInputStream in = new FileInputStream(file.toFile())) {
            header = in.readNBytes(PrivateBundleHeader.HEADER_BYTES);
        } catch (IOException e) {
            throw unreadable(file, e);
        }
        return PrivateBundleHeader.decode(n * TiledMerkleTree.WIDTH, header)
                .orElseThrow(() -> StoreErrors.damaged(directory, file, 0, "its header does not match its checksum"));
    }

    private int[] parseOffsets(long n, byte[] bundle) {
        try {
            return EntryBundle.offsets(bundle);
        } catch (EntryBundle.MalformedBundleException e) {
            throw StoreErrors.damaged(
                    directory, TilePath.entries(directory, n), e.offset, "it is not a bundle of 256 entries");
        }
    }

    /** Checks the length prefixes of bundle {@code n}, which reads at cached offsets skip. */
    void checkEntryLengths(long n) {
        entryOffsets.put(n, parseOffsets(n, readAll(TilePath.entries(directory, n))));
    }

    /** Public parts of leaves {@code [from, to)}, which must lie in one bundle; each is checked against the tree. */
    List<byte[]> publicParts(long from, long to, TiledMerkleTree tree) {
        long n = from / TiledMerkleTree.WIDTH;
        int first = (int) (from % TiledMerkleTree.WIDTH);
        int end = first + (int) (to - from);
        return readAtCachedOffsets(n, first, end)
                .filter(parts -> findAltered(parts, from, tree).isEmpty())
                .orElseGet(() -> readFromWholeBundle(n, first, end, tree));
    }

    private Optional<List<byte[]>> readAtCachedOffsets(long n, int first, int end) {
        int[] offsets = entryOffsets.get(n);
        if (offsets == null) {
            return Optional.empty();
        }
        try (RandomAccessFile access =
                new RandomAccessFile(TilePath.entries(directory, n).toFile(), "r")) {
            byte[] section = new byte[offsets[end] - offsets[first]];
            access.seek(offsets[first]);
            access.readFully(section);
            return Optional.of(EntryBundle.decode(section, offsets[first], offsets, first, end));
        } catch (IOException e) {
            return Optional.empty(); // reading the whole bundle locates the damage
        }
    }

    private List<byte[]> readFromWholeBundle(long n, int first, int end, TiledMerkleTree tree) {
        Path file = TilePath.entries(directory, n);
        byte[] bundle = readAll(file);
        int[] offsets = parseOffsets(n, bundle);
        List<byte[]> parts = EntryBundle.decode(bundle, 0, offsets, first, end);
        OptionalInt altered = findAltered(parts, n * TiledMerkleTree.WIDTH + first, tree);
        if (altered.isPresent()) {
            int position = first + altered.getAsInt();
            throw StoreErrors.damaged(
                    directory, file, offsets[position], "entry " + position + " does not match its hash in the tree");
        }
        entryOffsets.put(n, offsets);
        return parts;
    }

    private static OptionalInt findAltered(List<byte[]> parts, long firstLeaf, TiledMerkleTree tree) {
        return IntStream.range(0, parts.size())
                .filter(i -> !Arrays.equals(MerkleHasher.leaf(parts.get(i)), tree.leafHash(firstLeaf + i)))
                .findFirst();
    }

    /** Leaves {@code [from, to)}, which must lie in one bundle; each is checked against the tree. */
    List<Leaf> leaves(long from, long to, TiledMerkleTree tree) {
        long n = from / TiledMerkleTree.WIDTH;
        List<byte[]> publicParts = publicParts(from, to, tree);
        PrivateBundleHeader bundle = privateBundle(n);
        Path privateFile = TilePath.privateParts(directory, n);
        List<Leaf> leaves = new ArrayList<>();
        try (RandomAccessFile access = new RandomAccessFile(privateFile.toFile(), "r")) {
            access.seek(bundle.offset((int) (from % TiledMerkleTree.WIDTH)));
            for (long index = from; index < to; index++) {
                int position = (int) (index % TiledMerkleTree.WIDTH);
                PrivateBundleHeader.Part part = bundle.parts().get(position);
                byte[] privatePart = privatePart(access, privateFile, part);
                leaves.add(new Leaf(index, part.term(), part.id(), publicParts.get((int) (index - from)), privatePart));
            }
        } catch (IOException e) {
            throw unreadable(privateFile, e);
        }
        return leaves;
    }

    private byte[] privatePart(RandomAccessFile access, Path file, PrivateBundleHeader.Part part) throws IOException {
        long offset = access.getFilePointer();
        byte[] bytes = new byte[part.length()];
        if (access.length() - offset < bytes.length) {
            throw StoreErrors.damaged(directory, file, access.length(), "it is truncated");
        }
        access.readFully(bytes);
        if (PrivateBundleHeader.checksum(bytes) != part.checksum()) {
            throw StoreErrors.damaged(
                    directory,
                    file,
                    offset,
                    "the private part of record " + part.id() + " does not match its checksum");
        }
        return bytes;
    }

    /** Checks that all files of bundle {@code n} exist and have plausible sizes. */
    void checkPresent(long n) {
        Path tile = file(new TiledMerkleTree.TileId(0, n));
        checkLength(tile, tile.toFile().length(), TILE_BYTES, TILE_BYTES);
        Path entries = TilePath.entries(directory, n);
        checkLength(entries, entries.toFile().length(), 2L * TiledMerkleTree.WIDTH, Long.MAX_VALUE);
        Path privateParts = TilePath.privateParts(directory, n);
        checkLength(privateParts, privateParts.toFile().length(), PrivateBundleHeader.HEADER_BYTES, Long.MAX_VALUE);
    }

    /** Checks that the private bundle's file length matches its header. */
    void checkPrivateLength(long n, PrivateBundleHeader bundle) {
        Path file = TilePath.privateParts(directory, n);
        checkLength(file, file.toFile().length(), bundle.fileBytes(), bundle.fileBytes());
    }

    private void checkLength(Path file, long length, long min, long max) {
        if (length < min || length > max) {
            if (!file.toFile().exists()) { // checked only on failure, since startup calls this for every file
                throw StoreErrors.damaged(directory, file, 0, "it is missing");
            }
            throw StoreErrors.damaged(
                    directory, file, Math.min(length, max), "it has " + length + " bytes instead of " + min);
        }
    }

    private Path file(TiledMerkleTree.TileId tile) {
        return TilePath.hashes(directory, tile.level(), tile.index());
    }

    private byte[] readAll(Path file) {
        try (FileInputStream in = new FileInputStream(file.toFile())) {
            return in.readAllBytes();
        } catch (IOException e) {
            throw unreadable(file, e);
        }
    }

    private LedgerException.DamagedStore unreadable(Path file, IOException e) {
        String problem =
                e instanceof FileNotFoundException ? "it is missing or not readable" : "it cannot be read: " + e;
        return StoreErrors.damaged(directory, file, 0, problem);
    }
}
