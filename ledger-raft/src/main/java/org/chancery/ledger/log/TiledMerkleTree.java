package org.chancery.ledger.log;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.chancery.ledger.Hash;
import org.chancery.ledger.TileReader;

/**
 * A tiled RFC 9162 §2.1 Merkle tree. Finalised tiles are on disk; the right edge of each level, including full tiles
 * not yet finalised, is in memory. Every tile read from disk is verified against its parent, up to the edge, so a
 * damaged tile is never used.
 *
 * <p>Level {@code l} counts subtrees of 256^l leaves. Not thread-safe: guarded by the store's lock.
 */
final class TiledMerkleTree {

    /** Hashes in a full tile. */
    static final int WIDTH = TileReader.WIDTH;

    private static final int CACHED_TILES = 512;

    private final TileSource tileSource;
    private final List<Edge> edges = new ArrayList<>();
    private final Map<TileId, byte[]> cache = LruMaps.create(CACHED_TILES);
    private final MerkleProofBuilder proofs = new MerkleProofBuilder(this::hashAt);
    private long size;

    /** Cached root of the current size, which costs hundreds of hashes. Volatile because readers share the lock. */
    private volatile Optional<Hash> root = Optional.empty();

    /** Reads finalised tiles from disk. */
    interface TileSource {
        byte[] read(TileId tile);

        /** @param hashes the tile as read, whose root does not match the hash in its parent */
        RuntimeException damaged(TileId tile, List<byte[]> hashes);
    }

    record TileId(int level, long index) {}

    /** One level's hashes that are not in a finalised tile, from position {@code start}, a multiple of the width. */
    private record Edge(long start, List<byte[]> hashes) {
        private int fullTiles() {
            return hashes.size() / WIDTH;
        }

        private List<byte[]> tile(int n) {
            return hashes.subList(n * WIDTH, (n + 1) * WIDTH);
        }
    }

    /** Resumes from {@code base} leaves in finalised tiles; {@code upper} holds the edges of levels 1 and up. */
    TiledMerkleTree(TileSource tileSource, long base, List<List<byte[]>> upper) {
        this.tileSource = tileSource;
        this.size = base;
        edges.add(new Edge(base, new ArrayList<>()));
        long count = base;
        for (List<byte[]> hashes : upper) {
            count /= WIDTH;
            edges.add(new Edge(count - hashes.size(), new ArrayList<>(hashes)));
        }
    }

    long size() {
        return size;
    }

    void add(byte[] leafHash) {
        add(0, leafHash);
        size++;
        root = Optional.empty();
    }

    /** Adds a hash. When a tile becomes full, its root is immediately added to the level above. */
    private void add(int level, byte[] hash) {
        if (level == edges.size()) {
            edges.add(new Edge(0, new ArrayList<>()));
        }
        Edge edge = edges.get(level);
        edge.hashes.add(hash);
        if (edge.hashes.size() % WIDTH == 0) {
            add(level + 1, MerkleProofBuilder.fold(edge.tile(edge.fullTiles() - 1)));
        }
    }

    /**
     * Returns the full, unfinalised tiles, lowest level first. The caller writes them, then calls
     * {@link #releaseFullTiles()}.
     */
    Map<TileId, byte[]> fullTiles() {
        Map<TileId, byte[]> tiles = new LinkedHashMap<>();
        for (int level = 0; level < edges.size(); level++) {
            Edge edge = edges.get(level);
            for (int n = 0; n < edge.fullTiles(); n++) {
                tiles.put(new TileId(level, edge.start / WIDTH + n), join(edge.tile(n)));
            }
        }
        return tiles;
    }

    /** Drops the full tiles from memory once they are on disk. */
    void releaseFullTiles() {
        edges.replaceAll(edge -> {
            int full = edge.fullTiles() * WIDTH;
            return new Edge(edge.start + full, new ArrayList<>(edge.hashes.subList(full, edge.hashes.size())));
        });
    }

    /** Returns the edges of levels 1 and up, for the next journal's header. */
    List<List<byte[]>> upperEdges() {
        return edges.stream().skip(1).map(edge -> List.copyOf(edge.hashes)).toList();
    }

    Hash root() {
        return root(size);
    }

    Hash root(long treeSize) {
        if (treeSize != size) {
            return proofs.root(treeSize);
        }
        if (root.isEmpty()) {
            root = Optional.of(proofs.root(size));
        }
        return root.orElseThrow();
    }

    /** RFC 9162 §2.1.3.1. */
    List<Hash> inclusionProof(long index, long treeSize) {
        if (index < 0 || index >= treeSize || treeSize > size) {
            throw new IllegalArgumentException(
                    "no leaf " + index + " in a tree of " + treeSize + ", this log has " + size + " leaves");
        }
        return proofs.inclusion(index, treeSize);
    }

    /** RFC 9162 §2.1.4.1; empty when the sizes are equal or {@code from} is 0. */
    List<Hash> consistencyProof(long from, long to) {
        if (from < 0 || from > to || to > size) {
            throw new IllegalArgumentException(
                    "no trees of " + from + " and then " + to + " leaves, this log has " + size + " leaves");
        }
        return proofs.consistency(from, to);
    }

    /** Returns the first {@code width} hashes of a tile. */
    byte[] tile(TileId id, int width) {
        if (width < 1 || width > WIDTH || id.level < 0 || id.index < 0) {
            throw new IllegalArgumentException("no tile " + id + " of width " + width);
        }
        if (id.level >= edges.size() || id.index * WIDTH + width > count(id.level)) {
            throw new IllegalArgumentException("tile " + id + " has no " + width + " hashes yet");
        }
        List<byte[]> hashes = new ArrayList<>();
        for (int i = 0; i < width; i++) {
            hashes.add(hashAt(id.level, id.index * WIDTH + i));
        }
        return join(hashes);
    }

    /** The hash of a leaf. */
    byte[] leafHash(long index) {
        return hashAt(0, index);
    }

    /** Verifies a finalised tile against its parent, bypassing the cache. */
    void check(TileId id) {
        cache.remove(id);
        loadTile(id);
    }

    private long count(int level) {
        Edge edge = edges.get(level);
        return edge.start + edge.hashes.size();
    }

    private byte[] hashAt(int level, long position) {
        Edge edge = edges.get(level);
        if (position >= edge.start) {
            return edge.hashes.get((int) (position - edge.start));
        }
        byte[] tile = loadTile(new TileId(level, position / WIDTH));
        int offset = (int) (position % WIDTH) * Hash.LENGTH;
        return Arrays.copyOfRange(tile, offset, offset + Hash.LENGTH);
    }

    private byte[] loadTile(TileId id) {
        byte[] cached = cache.get(id);
        if (cached != null) {
            return cached;
        }
        byte[] tile = tileSource.read(id);
        List<byte[]> hashes = split(tile);
        if (!Arrays.equals(MerkleProofBuilder.fold(hashes), hashAt(id.level + 1, id.index))) {
            throw tileSource.damaged(id, hashes);
        }
        cache.put(id, tile);
        return tile;
    }

    private static byte[] join(List<byte[]> hashes) {
        byte[] tile = new byte[hashes.size() * Hash.LENGTH];
        for (int i = 0; i < hashes.size(); i++) {
            System.arraycopy(hashes.get(i), 0, tile, i * Hash.LENGTH, Hash.LENGTH);
        }
        return tile;
    }

    static List<byte[]> split(byte[] tile) {
        List<byte[]> hashes = new ArrayList<>(tile.length / Hash.LENGTH);
        for (int offset = 0; offset < tile.length; offset += Hash.LENGTH) {
            hashes.add(Arrays.copyOfRange(tile, offset, offset + Hash.LENGTH));
        }
        return hashes;
    }
}
