package org.chancery.engine.api.crypto;

import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.Arrays;
import javax.crypto.AEADBadTagException;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/**
 * AES-256-GCM (NIST SP 800-38D). A ciphertext is a random 12-byte nonce, the encrypted bytes and a 16-byte tag.
 * Thread-safe.
 */
public final class AesGcm {

    private static final int NONCE_BYTES = 12;
    private static final int TAG_BITS = 128;
    private static final SecureRandom RANDOM = new SecureRandom();

    private AesGcm() {}

    public static byte[] encrypt(byte[] key, byte[] associatedData, byte[] plain) {
        byte[] nonce = randomBytes(NONCE_BYTES);
        byte[] ciphertext = Arrays.copyOf(nonce, NONCE_BYTES + plain.length + TAG_BITS / Byte.SIZE);
        try {
            Cipher cipher = cipher(Cipher.ENCRYPT_MODE, key, nonce, associatedData);
            cipher.doFinal(plain, 0, plain.length, ciphertext, NONCE_BYTES);
            return ciphertext;
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("AES-GCM is not available", e);
        }
    }

    /** @throws AEADBadTagException if the ciphertext was altered, or the key or the associated data differ */
    public static byte[] decrypt(byte[] key, byte[] associatedData, byte[] ciphertext) throws GeneralSecurityException {
        if (ciphertext.length < NONCE_BYTES) {
            throw new AEADBadTagException("the ciphertext is truncated");
        }
        return cipher(Cipher.DECRYPT_MODE, key, ciphertext, associatedData)
                .doFinal(ciphertext, NONCE_BYTES, ciphertext.length - NONCE_BYTES);
    }

    /** Returns secure random bytes for a key, nonce or salt. */
    public static byte[] randomBytes(int length) {
        byte[] bytes = new byte[length];
        RANDOM.nextBytes(bytes);
        return bytes;
    }

    /** @param nonce an array that starts with the nonce */
    private static Cipher cipher(int mode, byte[] key, byte[] nonce, byte[] associatedData)
            throws GeneralSecurityException {
        Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
        cipher.init(mode, new SecretKeySpec(key, "AES"), new GCMParameterSpec(TAG_BITS, nonce, 0, NONCE_BYTES));
        cipher.updateAAD(associatedData);
        return cipher;
    }
}
