package org.chancery.ledger.verify;

import java.util.List;
import org.chancery.ledger.Hash;
import org.chancery.ledger.TreeHead;

/** Verifies inclusion and consistency proofs, RFC 9162 §2.1.3.2 and §2.1.4.2. */
public final class MerkleProofVerifier {

    private MerkleProofVerifier() {}

    /**
     * Returns whether the proof shows that the leaf is at {@code index} in the tree.
     *
     * @param index zero-based; an index outside the tree is rejected
     * @param leafHash {@link MerkleHasher#leaf} of the entry
     */
    public static boolean verifyInclusion(long index, Hash leafHash, List<Hash> proof, TreeHead tree) {
        if (index < 0 || index >= tree.size()) {
            return false;
        }
        long node = index;
        long last = tree.size() - 1;
        byte[] root = leafHash.bytes();
        for (Hash sibling : proof) {
            if (last == 0) {
                return false;
            }
            if ((node & 1) == 1 || node == last) {
                root = MerkleHasher.node(sibling.bytes(), root);
                while ((node & 1) == 0 && node != 0) {
                    node >>= 1;
                    last >>= 1;
                }
            } else {
                root = MerkleHasher.node(root, sibling.bytes());
            }
            node >>= 1;
            last >>= 1;
        }
        return last == 0 && tree.root().equals(new Hash(root));
    }

    /**
     * Returns whether the proof shows that the older tree is a prefix of the newer one. An empty older tree proves
     * nothing and is rejected.
     */
    public static boolean verifyConsistency(TreeHead older, TreeHead newer, List<Hash> proof) {
        if (older.size() < 1 || older.size() > newer.size()) {
            return false;
        }
        if (older.size() == newer.size()) {
            return proof.isEmpty() && older.root().equals(newer.root());
        }
        if (proof.isEmpty()) {
            return false;
        }
        // If the older tree is complete, its root is the first node, which the proof omits.
        boolean complete = Long.bitCount(older.size()) == 1;
        long node = older.size() - 1;
        long last = newer.size() - 1;
        while ((node & 1) == 1) {
            node >>= 1;
            last >>= 1;
        }
        byte[] olderRoot = complete ? older.root().bytes() : proof.getFirst().bytes();
        byte[] newerRoot = olderRoot;
        for (Hash hash : proof.subList(complete ? 0 : 1, proof.size())) {
            if (last == 0) {
                return false;
            }
            if ((node & 1) == 1 || node == last) {
                olderRoot = MerkleHasher.node(hash.bytes(), olderRoot);
                newerRoot = MerkleHasher.node(hash.bytes(), newerRoot);
                while ((node & 1) == 0 && node != 0) {
                    node >>= 1;
                    last >>= 1;
                }
            } else {
                newerRoot = MerkleHasher.node(newerRoot, hash.bytes());
            }
            node >>= 1;
            last >>= 1;
        }
        return last == 0
                && older.root().equals(new Hash(olderRoot))
                && newer.root().equals(new Hash(newerRoot));
    }
}
