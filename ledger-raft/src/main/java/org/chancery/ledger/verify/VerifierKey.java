package org.chancery.ledger.verify;

import java.nio.charset.StandardCharsets;
import java.util.Optional;

/**
 * A verifier key, C2SP signed-note "Verifier keys": {@code <name>+<hex key id>+<base64(type || key)>}, of one of the
 * {@linkplain SignatureAlgorithm algorithms}. Its name is, for a log, the log's origin.
 */
public final class VerifierKey extends NotePublicKey {

    private final SignatureAlgorithm algorithm;

    /**
     * An Ed25519 key.
     *
     * @param publicKey 32 bytes, RFC 8032
     * @throws IllegalArgumentException if the name or the key's length is not allowed
     */
    public VerifierKey(String name, byte[] publicKey) {
        this(name, SignatureAlgorithm.ED25519, publicKey);
    }

    /**
     * @param publicKey in the algorithm's format
     * @throws IllegalArgumentException if the name or the key is invalid
     */
    public VerifierKey(String name, SignatureAlgorithm algorithm, byte[] publicKey) {
        super(name, algorithm, publicKey);
        this.algorithm = algorithm;
    }

    public static VerifierKey parse(String text) throws MalformedTextException {
        return parse(text, VerifierKey::decode);
    }

    /** Like {@link #parse(String)}, but returns empty for a malformed key. */
    public static Optional<VerifierKey> tryParse(String text) {
        try {
            return Optional.of(parse(text));
        } catch (MalformedTextException e) {
            return Optional.empty();
        }
    }

    private static Optional<VerifierKey> decode(String name, byte[] encoded) {
        return SignatureAlgorithm.decodeKey(encoded)
                .map(key -> new VerifierKey(name, key.algorithm(), key.publicKey()));
    }

    /** Returns the same key under another log's name; see {@link SiblingLogs}. */
    public VerifierKey withName(String log) {
        return new VerifierKey(log, algorithm, publicKey());
    }

    public SignatureAlgorithm algorithm() {
        return algorithm;
    }

    @Override
    byte[] encoded() {
        return algorithm.encodeKey(publicKey());
    }

    @Override
    public int keyId() {
        return algorithm.keyId(name(), publicKey());
    }

    /** Returns whether the signature is valid, canonical and made with this key. */
    public boolean verify(SignedNote note, SignedNote.Signature signature) {
        return matches(signature)
                && algorithm.isCanonical(signature.bytes())
                && algorithm.verify(publicKey(), note.text().getBytes(StandardCharsets.UTF_8), signature.bytes());
    }
}
