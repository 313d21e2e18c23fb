package org.chancery.ledger.verify;

import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Base64;

/** The hashes of the Merkle tree, RFC 6962 §2.1 and RFC 9162 §2.1.1, with SHA-256. */
public final class MerkleHasher {

    /** A prototype to clone: a provider lookup costs as much as hashing a node. */
    private static final MessageDigest SHA_256 = newSha256();

    private static final byte LEAF = 0;
    private static final byte NODE = 1;

    private MerkleHasher() {}

    /** {@code HASH(0x00 || data)}. */
    public static byte[] leaf(byte[] data) {
        MessageDigest digest = sha256();
        digest.update(LEAF);
        return digest.digest(data);
    }

    /** {@code HASH(0x01 || left || right)}. */
    public static byte[] node(byte[] left, byte[] right) {
        MessageDigest digest = sha256();
        digest.update(NODE);
        digest.update(left);
        return digest.digest(right);
    }

    /** The root of the tree without leaves: {@code HASH()}. */
    public static byte[] empty() {
        return sha256().digest();
    }

    /** Returns a file's SHA-256 as records name it: base64url without padding. */
    public static String fileHash(byte[] file) {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(sha256(file));
    }

    /** Plain SHA-256, without a domain prefix. */
    public static byte[] sha256(byte[] data) {
        return sha256().digest(data);
    }

    static MessageDigest sha256() {
        try {
            return (MessageDigest) SHA_256.clone();
        } catch (CloneNotSupportedException e) {
            return newSha256(); // a third-party provider that cannot clone
        }
    }

    private static MessageDigest newSha256() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java platform has SHA-256", e);
        }
    }
}
