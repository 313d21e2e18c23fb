package org.chancery.ledger.verify;

import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import java.util.Optional;

/**
 * A public key for signed notes, with the name, id and text form of C2SP signed-note "Verifier keys":
 * {@code <name>+<hex key id>+<base64(type || key)>}. Equal only to keys of the same type and value.
 */
abstract sealed class NotePublicKey permits VerifierKey, WitnessKey {

    private final String name;
    private final byte[] publicKey;

    /** @throws IllegalArgumentException if the name or the key is invalid */
    NotePublicKey(String name, SignatureAlgorithm algorithm, byte[] publicKey) {
        if (!SignedNote.isKeyName(name) || !algorithm.isKey(publicKey)) {
            throw new IllegalArgumentException("invalid name or key for " + algorithm.label() + ": " + name);
        }
        this.name = name;
        this.publicKey = publicKey.clone();
    }

    /** Returns the type identifier followed by the key: the base64 part of the text form. */
    abstract byte[] encoded();

    public final String name() {
        return name;
    }

    /** Returns a copy of the key in {@link SignatureAlgorithm}'s format; 32 bytes for Ed25519 (RFC 8032). */
    public final byte[] publicKey() {
        return publicKey.clone();
    }

    /** Returns the id that, with the name, identifies the key in signature lines. */
    public abstract int keyId();

    /** The key as text. */
    public final String text() {
        return name + "+" + HexFormat.of().toHexDigits(keyId()) + "+"
                + Base64.getEncoder().encodeToString(encoded());
    }

    /** Returns whether the signature refers to this key, without verifying it. */
    public final boolean matches(SignedNote.Signature signature) {
        return signature.name().equals(name) && signature.keyId() == keyId();
    }

    /** Decodes a key from its name and encoded bytes; empty if it is not of this type. */
    interface Decoder<K extends NotePublicKey> {
        Optional<K> decode(String name, byte[] encoded);
    }

    /** Parses a key in canonical text form. */
    static <K extends NotePublicKey> K parse(String text, Decoder<K> decoder) throws MalformedTextException {
        String[] parts = text.split("\\+", 3);
        return Optional.of(parts)
                .filter(all -> all.length == 3 && SignedNote.isKeyName(all[0]))
                .flatMap(all -> CanonicalParser.base64(all[2]))
                .flatMap(encoded -> decoder.decode(parts[0], encoded))
                .filter(key -> key.text().equals(text))
                .orElseThrow(() -> new MalformedTextException(1, FormatError.BAD_KEY));
    }

    @Override
    public final boolean equals(Object other) {
        return other instanceof NotePublicKey key && name.equals(key.name) && Arrays.equals(encoded(), key.encoded());
    }

    @Override
    public final int hashCode() {
        return 31 * name.hashCode() + Arrays.hashCode(encoded());
    }

    @Override
    public final String toString() {
        return text();
    }
}
