package org.chancery.ledger.verify;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * A witness's public key for cosigning checkpoints: C2SP tlog-cosignature, Ed25519 (signature type 0x04). Its text form
 * is a C2SP signed-note verifier key, named after the witness.
 */
public final class WitnessKey extends NotePublicKey {

    private static final byte COSIGNATURE = 4;

    /** The last second of the year 9999, the latest supported time. */
    private static final long LAST_SECOND = 253_402_300_799L;

    /** Timestamp and Ed25519 signature. */
    private static final int LENGTH = Long.BYTES + Ed25519Verifier.SIGNATURE_LENGTH;

    /** The state of this witness's cosignature on a checkpoint. */
    public sealed interface CosignatureStatus {

        /** The witness cosigned: at this time (to the second) it knew no larger consistent tree of this log. */
        record Cosigned(Instant at) implements CosignatureStatus {}

        /** No signature refers to its key. */
        record Absent() implements CosignatureStatus {}

        /** A signature refers to its key but is invalid; C2SP signed-note requires rejecting the whole note. */
        record Forged() implements CosignatureStatus {}
    }

    /**
     * @param publicKey 32 bytes, RFC 8032
     * @throws IllegalArgumentException if the name or the key's length is not allowed
     */
    public WitnessKey(String name, byte[] publicKey) {
        super(name, SignatureAlgorithm.ED25519, publicKey);
    }

    /** Parses the text form; keys of another signature type are rejected. */
    public static WitnessKey parse(String text) throws MalformedTextException {
        return parse(text, WitnessKey::decode);
    }

    private static Optional<WitnessKey> decode(String name, byte[] encoded) {
        return encoded.length == 1 + Ed25519Verifier.KEY_LENGTH && encoded[0] == COSIGNATURE
                ? Optional.of(new WitnessKey(name, Arrays.copyOfRange(encoded, 1, encoded.length)))
                : Optional.empty();
    }

    @Override
    byte[] encoded() {
        byte[] key = publicKey();
        return ByteBuffer.allocate(1 + key.length).put(COSIGNATURE).put(key).array();
    }

    /** First four bytes of {@code SHA-256(name || 0x0A || type || key)}. */
    @Override
    public int keyId() {
        MessageDigest digest = MerkleHasher.sha256();
        digest.update(name().getBytes(StandardCharsets.UTF_8));
        digest.update((byte) '\n');
        return ByteBuffer.wrap(digest.digest(encoded())).getInt();
    }

    /**
     * The bytes that a witness signs, "Ed25519 signed message".
     *
     * @param seconds since the epoch, above 0
     */
    public static byte[] message(SignedNote checkpoint, long seconds) {
        return ("cosignature/v1\ntime " + seconds + "\n" + checkpoint.text()).getBytes(StandardCharsets.UTF_8);
    }

    /**
     * The line that carries a cosignature of this witness.
     *
     * @param signature Ed25519 over {@link #message}
     */
    public SignedNote.Signature signatureLine(long seconds, byte[] signature) {
        byte[] timestamped =
                ByteBuffer.allocate(LENGTH).putLong(seconds).put(signature).array();
        return new SignedNote.Signature(name(), keyId(), timestamped);
    }

    /** Verifies this witness's cosignatures; if there are several, the earliest counts. */
    public CosignatureStatus verify(SignedNote checkpoint) {
        List<SignedNote.Signature> lines =
                checkpoint.signatures().stream().filter(this::matches).toList();
        if (lines.isEmpty()) {
            return new CosignatureStatus.Absent();
        }
        List<Instant> times = lines.stream()
                .flatMap(line -> verifiedTime(checkpoint, line).stream())
                .toList();
        return times.size() == lines.size()
                ? new CosignatureStatus.Cosigned(
                        times.stream().min(Instant::compareTo).orElseThrow())
                : new CosignatureStatus.Forged();
    }

    private Optional<Instant> verifiedTime(SignedNote checkpoint, SignedNote.Signature line) {
        if (line.bytes().length != LENGTH) {
            return Optional.empty();
        }
        ByteBuffer bytes = ByteBuffer.wrap(line.bytes());
        long seconds = bytes.getLong();
        byte[] signature = new byte[Ed25519Verifier.SIGNATURE_LENGTH];
        bytes.get(signature);
        return seconds > 0
                        && seconds <= LAST_SECOND
                        && Ed25519Verifier.verify(publicKey(), message(checkpoint, seconds), signature)
                ? Optional.of(Instant.ofEpochSecond(seconds))
                : Optional.empty();
    }
}
