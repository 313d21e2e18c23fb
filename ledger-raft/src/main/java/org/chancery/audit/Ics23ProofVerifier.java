package org.chancery.audit;

import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.chancery.ledger.Hash;
import org.chancery.ledger.Sha256;
import org.chancery.ledger.verify.CanonicalParser;
import org.jspecify.annotations.Nullable;

/**
 * Verifies an ICS-23 {@code CommitmentProof} under {@code TendermintSpec}, for 32-byte keys. It is stricter than the
 * standard: prefixes and suffixes have exact lengths. On purpose, it shares no code with the map that creates proofs.
 */
final class Ics23ProofVerifier {

    /** One inner node for each bit of a key. */
    private static final int MAX_DEPTH = Hash.LENGTH * Byte.SIZE;

    private static final byte LEAF_PREFIX = 0;
    private static final byte INNER_PREFIX = 1;
    private static final Map<String, String> LEAF_OPERATION = Map.of(
            "hash",
            "SHA256",
            "prehashKey",
            "NO_HASH",
            "prehashValue",
            "SHA256",
            "length",
            "VAR_PROTO",
            "prefix",
            "AA==");

    /** The proof is malformed, or does not prove anything about the key under the root. */
    static final class InvalidProofException extends Exception {}

    private enum Side {
        LEFT,
        RIGHT
    }

    /** @param path the way from the root to the leaf */
    private record ProvenLeaf(byte[] key, byte[] value, List<Side> path) {

        /** Whether the path takes only this side, from this depth on. */
        boolean keepsTo(Side side, int depth) {
            return path.stream().skip(depth).allMatch(side::equals);
        }
    }

    private final Hash root;

    Ics23ProofVerifier(Hash root) {
        this.root = root;
    }

    /**
     * Returns the key's proven value, or empty if the key is proven to be absent.
     *
     * @param json the proof in the JSON mapping of Protocol Buffers, with all default values written out
     */
    Optional<byte[]> verify(Hash key, @Nullable Object json) throws InvalidProofException {
        Map<?, ?> proof = object(json, "exist", "nonexist");
        require(proof.size() == 1);
        if (proof.containsKey("exist")) {
            ProvenLeaf leaf = verifyExistence(proof.get("exist"));
            require(Arrays.equals(leaf.key(), key.bytes()));
            return Optional.of(leaf.value());
        }
        verifyAbsence(key.bytes(), object(proof.get("nonexist"), "key", "left", "right"));
        return Optional.empty();
    }

    private void verifyAbsence(byte[] key, Map<?, ?> proof) throws InvalidProofException {
        require(Arrays.equals(bytes(proof, "key"), key));
        ProvenLeaf left = proof.containsKey("left") ? verifyExistence(proof.get("left")) : null;
        ProvenLeaf right = proof.containsKey("right") ? verifyExistence(proof.get("right")) : null;
        require(left == null || Arrays.compareUnsigned(left.key(), key) < 0);
        require(right == null || Arrays.compareUnsigned(key, right.key()) < 0);
        if (left == null) {
            require(right != null && right.keepsTo(Side.LEFT, 0));
        } else if (right == null) {
            require(left.keepsTo(Side.RIGHT, 0));
        } else {
            require(areAdjacent(left, right));
        }
    }

    /** Both paths lead to the root, so they pass the same nodes until they take different sides. */
    private static boolean areAdjacent(ProvenLeaf left, ProvenLeaf right) {
        int fork = Arrays.mismatch(left.path().toArray(), right.path().toArray());
        return fork >= 0
                && fork < Math.min(left.path().size(), right.path().size())
                && left.path().get(fork) == Side.LEFT
                && left.keepsTo(Side.RIGHT, fork + 1)
                && right.keepsTo(Side.LEFT, fork + 1);
    }

    private ProvenLeaf verifyExistence(Object json) throws InvalidProofException {
        Map<?, ?> proof = object(json, "key", "value", "leaf", "path");
        byte[] key = bytes(proof, "key");
        byte[] value = bytes(proof, "value");
        require(key.length == Hash.LENGTH && value.length > 0 && LEAF_OPERATION.equals(proof.get("leaf")));
        if (!(proof.get("path") instanceof List<?> steps) || steps.size() > MAX_DEPTH) {
            throw new InvalidProofException();
        }
        byte[] length = {Hash.LENGTH};
        byte[] hash = sha256(new byte[] {LEAF_PREFIX}, length, key, length, Sha256.of(value));
        List<Side> path = new ArrayList<>();
        for (Object step : steps) {
            Map<?, ?> operation = object(step, "hash", "prefix", "suffix");
            byte[] prefix = bytes(operation, "prefix");
            byte[] suffix = bytes(operation, "suffix");
            boolean isLeft = prefix.length == 1 && suffix.length == Hash.LENGTH;
            boolean isRight = prefix.length == 1 + Hash.LENGTH && suffix.length == 0;
            require((isLeft || isRight) && prefix[0] == INNER_PREFIX && "SHA256".equals(operation.get("hash")));
            hash = sha256(prefix, hash, suffix);
            path.addFirst(isLeft ? Side.LEFT : Side.RIGHT);
        }
        require(Arrays.equals(hash, root.bytes()));
        return new ProvenLeaf(key, value, path);
    }

    private static byte[] sha256(byte[]... parts) {
        MessageDigest digest = Sha256.newDigest();
        Arrays.stream(parts).forEach(digest::update);
        return digest.digest();
    }

    private static Map<?, ?> object(@Nullable Object json, String... allowedMembers) throws InvalidProofException {
        if (json instanceof Map<?, ?> members && Set.of(allowedMembers).containsAll(members.keySet())) {
            return members;
        }
        throw new InvalidProofException();
    }

    private static byte[] bytes(Map<?, ?> object, String member) throws InvalidProofException {
        if (object.get(member) instanceof String text) {
            return CanonicalParser.base64(text).orElseThrow(InvalidProofException::new);
        }
        throw new InvalidProofException();
    }

    private static void require(boolean condition) throws InvalidProofException {
        if (!condition) {
            throw new InvalidProofException();
        }
    }
}
