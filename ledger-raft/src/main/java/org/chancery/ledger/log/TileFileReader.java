package org.chancery.ledger.log;

import java.io.FileInputStream;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.chancery.ledger.Hash;
import org.chancery.ledger.Leaf;
import org.chancery.ledger.LedgerException;
import org.chancery.ledger.verify.MerkleHasher;

/** Reads finalised hash tiles and bundles. Invalid data is reported as damage and never returned. */
final class TileFileReader implements TiledMerkleTree.TileSource {

    private static final int TILE_BYTES = TiledMerkleTree.WIDTH * Hash.LENGTH;

    private final Path directory;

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
        return publicParts(n).stream().map(MerkleHasher::leaf).toList();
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

    /** The public parts of bundle {@code n}, unchecked. */
    List<byte[]> publicParts(long n) {
        Path file = TilePath.entries(directory, n);
        try {
            return EntryBundle.decode(readAll(file));
        } catch (EntryBundle.MalformedBundleException e) {
            throw StoreErrors.damaged(directory, file, e.offset, "it is not a bundle of 256 entries");
        }
    }

    /** Public parts of leaves {@code [from, to)}, which must lie in one bundle; each is checked against the tree. */
    List<byte[]> publicParts(long from, long to, TiledMerkleTree tree) {
        long n = from / TiledMerkleTree.WIDTH;
        List<byte[]> all = publicParts(n);
        for (long index = from; index < to; index++) {
            checkLeaf(n, (int) (index % TiledMerkleTree.WIDTH), all, tree.leafHash(index));
        }
        int first = (int) (from % TiledMerkleTree.WIDTH);
        return all.subList(first, first + (int) (to - from));
    }

    /** Leaves {@code [from, to)}, which must lie in one bundle; each is checked against the tree. */
    List<Leaf> leaves(long from, long to, TiledMerkleTree tree) {
        long n = from / TiledMerkleTree.WIDTH;
        List<byte[]> publicParts = publicParts(n);
        PrivateBundleHeader bundle = privateBundle(n);
        Path privateFile = TilePath.privateParts(directory, n);
        List<Leaf> leaves = new ArrayList<>();
        try (RandomAccessFile access = new RandomAccessFile(privateFile.toFile(), "r")) {
            access.seek(bundle.offset((int) (from % TiledMerkleTree.WIDTH)));
            for (long index = from; index < to; index++) {
                int position = (int) (index % TiledMerkleTree.WIDTH);
                checkLeaf(n, position, publicParts, tree.leafHash(index));
                PrivateBundleHeader.Part part = bundle.parts().get(position);
                byte[] privatePart = privatePart(access, privateFile, part);
                leaves.add(new Leaf(index, part.term(), part.id(), publicParts.get(position), privatePart));
            }
        } catch (IOException e) {
            throw unreadable(privateFile, e);
        }
        return leaves;
    }

    private void checkLeaf(long n, int position, List<byte[]> publicParts, byte[] expected) {
        if (!Arrays.equals(MerkleHasher.leaf(publicParts.get(position)), expected)) {
            long offset = publicParts.subList(0, position).stream()
                    .mapToLong(p -> 2L + p.length)
                    .sum();
            throw StoreErrors.damaged(
                    directory,
                    TilePath.entries(directory, n),
                    offset,
                    "entry " + position + " does not match its hash in the tree");
        }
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
