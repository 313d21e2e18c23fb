package org.chancery.ledger.raft.keys;

import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.List;
import java.util.UUID;
import java.util.function.Supplier;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;
import org.chancery.ledger.GroupCipher;
import org.chancery.ledger.LedgerException;

/**
 * Encrypts private parts with the group's data key: AES-256-GCM (NIST SP 800-38D) with random 96-bit nonces and the
 * record id as associated data.
 *
 * <p>Format: version (1), key id (8, big-endian), nonce (12), ciphertext with its 128-bit tag. A key may encrypt at
 * most 2<sup>32</sup> parts (SP 800-38D §8.3); rotate it long before.
 */
final class AesGcmGroupCipher implements GroupCipher {

    private static final byte VERSION = 1;
    private static final int NONCE_BYTES = 12;
    private static final int TAG_BITS = 128;
    private static final int HEADER = 1 + Long.BYTES + NONCE_BYTES;

    /** Reused, because creating one and expanding its key take longer than encrypting a record. */
    private static final ThreadLocal<Cipher> CIPHER = new ThreadLocal<>();

    private final SecureRandom random = new SecureRandom();
    private final Supplier<GroupKeyRing> keys;
    private final Supplier<List<Rotation>> rotations;

    AesGcmGroupCipher(GroupKeyRing keys) {
        this(() -> keys, List::of);
    }

    /** @param keys read on every call, like the rotations, since keys may be rotated while this cipher is in use */
    AesGcmGroupCipher(Supplier<GroupKeyRing> keys, Supplier<List<Rotation>> rotations) {
        this.keys = keys;
        this.rotations = rotations;
    }

    @Override
    public List<Rotation> rotations() {
        return rotations.get();
    }

    @Override
    public List<String> generations() {
        return keys.get().names();
    }

    @Override
    public byte[] encrypt(UUID recordId, byte[] plaintext) {
        byte[] nonce = new byte[NONCE_BYTES];
        random.nextBytes(nonce);
        GroupKeyRing.DataKey key = keys.get().latest();
        try {
            byte[] ciphertext =
                    cipher(Cipher.ENCRYPT_MODE, key.secret(), nonce, recordId).doFinal(plaintext);
            return ByteBuffer.allocate(HEADER + ciphertext.length)
                    .put(VERSION)
                    .putLong(key.id())
                    .put(nonce)
                    .put(ciphertext)
                    .array();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("AES-GCM is not available", e);
        }
    }

    @Override
    public boolean usesLatestKey(byte[] encrypted) {
        return encrypted.length >= HEADER
                && ByteBuffer.wrap(encrypted, 1, Long.BYTES).getLong()
                        == keys.get().latest().id();
    }

    @Override
    public byte[] decrypt(UUID recordId, byte[] encrypted) {
        ByteBuffer in = ByteBuffer.wrap(encrypted);
        if (in.remaining() < HEADER || in.get() != VERSION) {
            throw new LedgerException.Unreadable("The private part of record " + recordId + " is not encrypted", null);
        }
        long keyId = in.getLong();
        byte[] secret = keys.get()
                .generation(keyId)
                .orElseThrow(() -> new LedgerException.Unreadable(
                        "The private part of record " + recordId + " is encrypted with key "
                                + HexFormat.of().toHexDigits(keyId) + ", which this member does not hold",
                        null));
        byte[] nonce = new byte[NONCE_BYTES];
        in.get(nonce);
        try {
            return cipher(Cipher.DECRYPT_MODE, secret, nonce, recordId)
                    .doFinal(encrypted, HEADER, encrypted.length - HEADER);
        } catch (GeneralSecurityException e) {
            throw new LedgerException.Unreadable("The private part of record " + recordId + " was altered", e);
        }
    }

    private static Cipher cipher(int mode, byte[] secret, byte[] nonce, UUID recordId) throws GeneralSecurityException {
        Cipher cipher = CIPHER.get();
        if (cipher == null) {
            cipher = Cipher.getInstance("AES/GCM/NoPadding");
            CIPHER.set(cipher);
        }
        cipher.init(mode, new SecretKeySpec(secret, "AES"), new GCMParameterSpec(TAG_BITS, nonce));
        cipher.updateAAD(ByteBuffer.allocate(2 * Long.BYTES)
                .putLong(recordId.getMostSignificantBits())
                .putLong(recordId.getLeastSignificantBits())
                .flip());
        return cipher;
    }
}
