package org.chancery.features.city.twin.journal;

import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.chancery.engine.api.crypto.AesGcm;
import org.chancery.features.city.api.HouseholdKeyProvider;
import org.chancery.features.city.twin.ReadingQuality;
import org.chancery.features.city.twin.SensorReading;
import org.chancery.ledger.Hash;
import org.chancery.ledger.Salt;
import org.chancery.ledger.proof.BatchMerkleTree;

/**
 * The encrypted value of a household reading, used in the journal and all derived data (ADR 0056). The ciphertext is a
 * random 12-byte nonce followed by AES-256-GCM (NIST SP 800-38D) output under the tenancy's key. The plaintext is a
 * random salt, the quality and the value, padded so that all numbers have the same length.
 *
 * @param leaf the reading's leaf in the batch tree, so the tree can be computed without the key. It also binds the
 *     ciphertext to the device, attribute, time and sequence.
 */
public record EncryptedReadingValue(int tenancy, Hash leaf, byte[] ciphertext) {
    private static final int PADDING_BYTES = 16;
    private static final byte[] NO_ASSOCIATED_DATA = {};

    /** Encoded by index, because the length of a name would leak. Append only; never reorder. */
    private static final List<ReadingQuality> QUALITIES = List.of(
            ReadingQuality.TRUSTED,
            ReadingQuality.NEIGHBOURS_DISAGREE,
            ReadingQuality.DRIFTING,
            ReadingQuality.STUCK,
            ReadingQuality.CLOCK_SHIFTED,
            ReadingQuality.IMPOSSIBLE,
            ReadingQuality.LATE);

    /** The original reading and the salt of its leaf. */
    public record Decrypted(SensorReading reading, Salt salt) {}

    /**
     * Encrypts a reading. A rejection stays visible, because nodes build the current state without keys.
     *
     * @throws IllegalArgumentException if the reading is invalid or already encrypted
     */
    public static SensorReading encrypt(SensorReading reported, HouseholdKeyProvider.Key key) {
        if (reported.value() instanceof EncryptedReadingValue || !QUALITIES.contains(reported.quality())) {
            throw new IllegalArgumentException("the reading is already encrypted");
        }
        SensorReading reading = (SensorReading) TwinEventCodec.decode(
                TwinEventCodec.encode(reported)); // normalised to the form that every node will decode
        Salt salt = new Salt(AesGcm.randomBytes(Salt.LENGTH));
        byte[] encoded = new BinaryEncoder()
                .writeLong(QUALITIES.indexOf(reading.quality()))
                .writeValue(reading.value())
                .toBytes();
        byte[] plain = ByteBuffer.allocate(Salt.LENGTH + Math.ceilDiv(encoded.length, PADDING_BYTES) * PADDING_BYTES)
                .put(salt.bytes())
                .put(encoded)
                .array();
        byte[] ciphertext = AesGcm.encrypt(key.secret(), NO_ASSOCIATED_DATA, plain);
        EncryptedReadingValue value = new EncryptedReadingValue(
                key.tenancy(), BatchMerkleTree.leaf(EventBatch.toMeasurement(reading), salt), ciphertext);
        boolean rejected = reading.quality().verdict() == ReadingQuality.Verdict.REJECT;
        return withValue(reading, value, rejected ? reading.quality() : ReadingQuality.SEALED);
    }

    /**
     * @param encrypted the reading that holds this value
     * @return empty if the key is wrong or the plaintext does not match the leaf
     */
    public Optional<Decrypted> decrypt(SensorReading encrypted, byte[] key) {
        try {
            byte[] plain = AesGcm.decrypt(key, NO_ASSOCIATED_DATA, ciphertext);
            Salt salt = new Salt(Arrays.copyOf(plain, Salt.LENGTH));
            BinaryDecoder in = new BinaryDecoder(Arrays.copyOfRange(plain, Salt.LENGTH, plain.length));
            ReadingQuality quality = QUALITIES.get(in.readInt());
            SensorReading reading = withValue(encrypted, in.readValue(), quality);
            return BatchMerkleTree.leaf(EventBatch.toMeasurement(reading), salt).equals(leaf)
                    ? Optional.of(new Decrypted(reading, salt))
                    : Optional.empty();
        } catch (GeneralSecurityException | RuntimeException e) {
            return Optional.empty();
        }
    }

    private static SensorReading withValue(SensorReading it, Object value, ReadingQuality quality) {
        return new SensorReading(it.device(), it.attribute(), it.at(), value, it.sequence(), quality);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof EncryptedReadingValue it && leaf.equals(it.leaf);
    }

    @Override
    public int hashCode() {
        return leaf.hashCode();
    }

    /** Returns a constant, so that the history deduplicates a reading that was encrypted twice. */
    @Override
    public String toString() {
        return "sealed";
    }
}
