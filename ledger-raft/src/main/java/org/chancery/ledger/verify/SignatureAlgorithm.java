package org.chancery.ledger.verify;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The algorithms with which a log signs notes. Each key has exactly one: its identifier precedes the key in the text
 * form, and a signature line only refers to a key, so it cannot choose how it is verified.
 *
 * <table>
 * <caption>Identifiers, keys, signatures and key ids</caption>
 *   <tr><th>algorithm<th>identifier<th>key<th>signature<th>key id: first four bytes of</tr>
 *   <tr><td>Ed25519<td>0x01<td>32 bytes, RFC 8032<td>64 bytes<td>SHA-256(name, 0x0A, identifier, key)</tr>
 *   <tr><td>ECDSA on P-256 with SHA-256<td>0x02<td>SubjectPublicKeyInfo, DER, uncompressed
 *       point<td>DER<td>SHA-256(key)</tr>
 *   <tr><td>SM2 with SM3<td>0xff and the ASCII text 1.2.156.10197.1.501<td>uncompressed point, 65 bytes<td>DER
 *       <td>SHA-256(name, 0x0A, identifier, key)</tr>
 * </table>
 *
 * <p>0x01 and 0x02 are defined in C2SP signed-note, "Signature types". It assigns none to SM2, which therefore uses
 * 0xff and a long identifier: the OID of SM2 with SM3 (GM/T 0006). SM2 uses the default signer identity
 * {@code 1234567812345678} (GM/T 0009, 10). DER is a SEQUENCE of two minimally encoded INTEGERs.
 */
public enum SignatureAlgorithm {
    ED25519("ed25519", new byte[] {1}),
    P256("p-256", new byte[] {2}),
    SM2("sm2", "\u00ff1.2.156.10197.1.501".getBytes(StandardCharsets.ISO_8859_1));

    private final String label;
    private final byte[] identifier;

    SignatureAlgorithm(String label, byte[] identifier) {
        this.label = label;
        this.identifier = identifier;
    }

    /** Its name in settings, options and file names. */
    public String label() {
        return label;
    }

    /** Finds an algorithm by {@link #label}. */
    public static Optional<SignatureAlgorithm> of(String label) {
        return Stream.of(values()).filter(each -> each.label.equals(label)).findFirst();
    }

    /**
     * Verifies a signature according to the algorithm's standard; for P-256 both values of s are accepted (see
     * {@link #isCanonical}). Returns false for a malformed key or signature.
     *
     * @param publicKey as in the table above
     * @param signature as in the table above
     */
    public boolean verify(byte[] publicKey, byte[] message, byte[] signature) {
        return isKey(publicKey)
                && switch (this) {
                    case ED25519 -> Ed25519Verifier.verify(publicKey, message, signature);
                    case P256 -> EcdsaP256Verifier.verify(publicKey, message, signature);
                    case SM2 -> Sm2Verifier.verify(publicKey, message, signature);
                };
    }

    /**
     * Returns whether the signature is in its non-malleable form. For P-256 that means low s; our logs write only this
     * form, and notes with the other are rejected.
     */
    public boolean isCanonical(byte[] signature) {
        return this != P256
                || DerSignature.parse(signature)
                        .filter(each -> each.s().compareTo(PrimeCurve.P256.n().shiftRight(1)) <= 0)
                        .isPresent();
    }

    /** Returns whether the bytes are a public key of this algorithm; P-256 and SM2 points must be on the curve. */
    public boolean isKey(byte[] publicKey) {
        return switch (this) {
            case ED25519 -> publicKey.length == Ed25519Verifier.KEY_LENGTH;
            case P256 -> EcdsaP256Verifier.isKey(publicKey);
            case SM2 -> PrimeCurve.SM2.decodePoint(publicKey).isPresent();
        };
    }

    /** Returns the identifier followed by the key: the base64 part of a key's text form. */
    byte[] encodeKey(byte[] publicKey) {
        return ByteBuffer.allocate(identifier.length + publicKey.length)
                .put(identifier)
                .put(publicKey)
                .array();
    }

    /** The decoded base64 part of a key's text form. */
    record DecodedKey(SignatureAlgorithm algorithm, byte[] publicKey) {}

    static Optional<DecodedKey> decodeKey(byte[] encoded) {
        return Stream.of(values())
                .filter(each -> encoded.length > each.identifier.length
                        && Arrays.equals(each.identifier, Arrays.copyOf(encoded, each.identifier.length)))
                .map(each -> new DecodedKey(each, Arrays.copyOfRange(encoded, each.identifier.length, encoded.length)))
                .filter(key -> key.algorithm.isKey(key.publicKey))
                .findFirst();
    }

    int keyId(String name, byte[] publicKey) {
        MessageDigest digest = MerkleHasher.sha256();
        if (this == P256) {
            return ByteBuffer.wrap(digest.digest(publicKey)).getInt();
        }
        digest.update(name.getBytes(StandardCharsets.UTF_8));
        digest.update((byte) '\n');
        return ByteBuffer.wrap(digest.digest(encodeKey(publicKey))).getInt();
    }
}
