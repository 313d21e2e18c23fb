package org.chancery.twin.journal;

import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;
import org.chancery.engine.HouseholdKeys;
import org.chancery.ledger.BatchTree;
import org.chancery.ledger.Hash;
import org.chancery.ledger.Salt;
import org.chancery.twin.Quality;
import org.chancery.twin.Reading;

/**
 * The encrypted value of a household reading, used in the journal and all derived data (ADR 0056). The ciphertext is a
 * random 12-byte nonce followed by AES-256-GCM (NIST SP 800-38D) output under the tenancy's key. The plaintext is a
 * random salt, the quality and the value, padded so that all numbers have the same length.
 *
 * @param leaf the reading's leaf in the batch tree, so the tree can be computed without the key. It also binds the
 *     ciphertext to the device, attribute, time and sequence.
 */
public record Sealed(int tenancy, Hash leaf, byte[] ciphertext) {

    private static final int NONCE = 12;
    private static final int TAG_BITS = 128;
    private static final int BLOCK = 16;
    private static final SecureRandom RANDOM = new SecureRandom();

    /** Encoded by index, because the length of a name would leak. Append only; never reorder. */
    private static final List<Quality> QUALITIES = List.of(
            Quality.TRUSTED,
            Quality.NEIGHBOURS_DISAGREE,
            Quality.DRIFTING,
            Quality.STUCK,
            Quality.CLOCK_SHIFTED,
            Quality.IMPOSSIBLE,
            Quality.LATE);

    /** The original reading and the salt of its leaf. */
    public record Opened(Reading reading, Salt salt) {}

    /**
     * Encrypts a reading. A rejection stays visible, because nodes build the current state without keys.
     *
     * @throws IllegalArgumentException if the reading is invalid or already encrypted
     */
    public static Reading seal(Reading reported, HouseholdKeys.Key key) {
        if (reported.value() instanceof Sealed || !QUALITIES.contains(reported.quality())) {
            throw new IllegalArgumentException("the reading is already encrypted");
        }
        Reading reading = (Reading) EventFormat.read(EventFormat.write(reported)); // normalised to the form that every node will decode
        byte[] nonce = random(NONCE);
        Salt salt = new Salt(random(Salt.LENGTH));
        byte[] told = new Packer()
                .number(QUALITIES.indexOf(reading.quality()))
                .value(reading.value())
                .packed();
        byte[] plain = ByteBuffer.allocate(Salt.LENGTH + Math.ceilDiv(told.length, BLOCK) * BLOCK)
                .put(salt.bytes())
                .put(told)
                .array();
        byte[] ciphertext = Arrays.copyOf(nonce, NONCE + plain.length + TAG_BITS / Byte.SIZE);
        try {
            cipher(Cipher.ENCRYPT_MODE, key.secret(), nonce).doFinal(plain, 0, plain.length, ciphertext, NONCE);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("AES-GCM is not available", e);
        }
        Sealed value = new Sealed(key.tenancy(), BatchTree.leaf(Batch.measurement(reading), salt), ciphertext);
        boolean rejected = reading.quality().verdict() == Quality.Verdict.REJECT;
        return with(reading, value, rejected ? reading.quality() : Quality.SEALED);
    }

    /**
     * @param of the reading that holds this value
     * @return empty if the key is wrong or the plaintext does not match the leaf
     */
    public Optional<Opened> open(Reading of, byte[] key) {
        try {
            byte[] plain =
                    cipher(Cipher.DECRYPT_MODE, key, ciphertext).doFinal(ciphertext, NONCE, ciphertext.length - NONCE);
            Salt salt = new Salt(Arrays.copyOf(plain, Salt.LENGTH));
            Unpacker in = new Unpacker(Arrays.copyOfRange(plain, Salt.LENGTH, plain.length));
            Quality quality = QUALITIES.get(in.small());
            Reading reading = with(of, in.value(), quality);
            return BatchTree.leaf(Batch.measurement(reading), salt).equals(leaf)
                    ? Optional.of(new Opened(reading, salt))
                    : Optional.empty();
        } catch (GeneralSecurityException | RuntimeException notAsSealed) {
            return Optional.empty();
        }
    }

    /** @param nonce an array that starts with the nonce */
    private static Cipher cipher(int mode, byte[] key, byte[] nonce) throws GeneralSecurityException {
        Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
        cipher.init(mode, new SecretKeySpec(key, "AES"), new GCMParameterSpec(TAG_BITS, nonce, 0, NONCE));
        return cipher;
    }

    private static Reading with(Reading it, Object value, Quality quality) {
        return new Reading(it.device(), it.attribute(), it.at(), value, it.sequence(), quality);
    }

    private static byte[] random(int length) {
        byte[] bytes = new byte[length];
        RANDOM.nextBytes(bytes);
        return bytes;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Sealed it && leaf.equals(it.leaf);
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
