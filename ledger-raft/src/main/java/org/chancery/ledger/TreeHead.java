package org.chancery.ledger;

/**
 * The size and root of a Merkle tree.
 *
 * @param size number of leaves
 * @param root RFC 6962 root hash; the hash of the empty string when size is 0
 */
public record TreeHead(long size, Hash root) {

    /** The head of the tree without leaves. */
    public static final TreeHead EMPTY = new TreeHead(0, new Hash(Sha256.of("")));
}
