package org.chancery.ledger.verify;

import java.util.ArrayList;
import java.util.List;
import org.chancery.ledger.Hash;
import org.chancery.ledger.TreeHead;

/**
 * Computes a tree's root incrementally without storing its leaves: RFC 9162 §2.1.2, "Verifying a Tree Head Given
 * Entries". Not thread-safe.
 */
public final class MerkleFrontier {

    private final List<byte[]> subtreeRoots = new ArrayList<>();
    private long size;

    /** Adds the next entry. */
    public void add(byte[] entry) {
        byte[] node = MerkleHasher.leaf(entry);
        for (long rest = size; (rest & 1) == 1; rest >>= 1) {
            node = MerkleHasher.node(subtreeRoots.removeLast(), node);
        }
        subtreeRoots.add(node);
        size++;
    }

    /** Returns the size and root of the entries added so far. */
    public TreeHead head() {
        if (subtreeRoots.isEmpty()) {
            return TreeHead.EMPTY;
        }
        byte[] root = subtreeRoots.getLast();
        for (int i = subtreeRoots.size() - 2; i >= 0; i--) {
            root = MerkleHasher.node(subtreeRoots.get(i), root);
        }
        return new TreeHead(size, new Hash(root));
    }

    /** Returns the roots of the complete subtrees, largest first. With the size, they are the entire state. */
    public List<Hash> nodes() {
        return subtreeRoots.stream().map(Hash::new).toList();
    }

    /**
     * Restores a frontier of the given size.
     *
     * @param nodes as returned by {@link #nodes}
     * @throws IllegalArgumentException if their number does not match the size
     */
    public static MerkleFrontier of(long size, List<Hash> nodes) {
        if (size < 0 || Long.bitCount(size) != nodes.size()) {
            throw new IllegalArgumentException(
                    "a tree of " + size + " entries does not have " + nodes.size() + " subtrees");
        }
        MerkleFrontier frontier = new MerkleFrontier();
        frontier.size = size;
        nodes.forEach(node -> frontier.subtreeRoots.add(node.bytes()));
        return frontier;
    }
}
