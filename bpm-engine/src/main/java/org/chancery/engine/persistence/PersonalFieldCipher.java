package org.chancery.engine.persistence;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.Base64;
import java.util.Optional;
import javax.crypto.AEADBadTagException;
import javax.crypto.Cipher;
import javax.crypto.Mac;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;
import org.chancery.ledger.CommittedValue.PersonalField;
import org.chancery.ledger.Salt;

/**
 * Encrypts a personal field with AES-256-GCM under the subject key (NIST SP 800-38D). The output is a 12-byte random
 * nonce followed by the ciphertext of a 16-byte random salt and the UTF-8 value. The case number and field name are the
 * associated data, so a ciphertext moved to another row fails to decrypt.
 *
 * <p>The commitment is an HMAC-SHA-256 of the value, keyed with the salt. Anyone given the salt and value can verify
 * it, and the value cannot be guessed from it once the key is erased.
 */
public final class PersonalFieldCipher {

    private static final int NONCE_BYTES = 12;
    private static final int SALT_BYTES = 16;
    private static final int TAG_BITS = 128;

    private static final SecureRandom RANDOM = new SecureRandom();

    /** An encrypted value and its commitment in unpadded base64url. */
    public record Encrypted(byte[] ciphertext, String commitment) {}

    private PersonalFieldCipher() {}

    public static Encrypted encrypt(byte[] key, String caseNumber, String field, String value) {
        byte[] nonce = randomBytes(NONCE_BYTES);
        byte[] salt = randomBytes(SALT_BYTES);
        byte[] text = value.getBytes(StandardCharsets.UTF_8);
        byte[] plaintext = ByteBuffer.allocate(SALT_BYTES + text.length)
                .put(salt)
                .put(text)
                .array();
        try {
            byte[] encrypted =
                    cipher(Cipher.ENCRYPT_MODE, key, nonce, caseNumber, field).doFinal(plaintext);
            byte[] ciphertext = ByteBuffer.allocate(NONCE_BYTES + encrypted.length)
                    .put(nonce)
                    .put(encrypted)
                    .array();
            return new Encrypted(ciphertext, commitment(salt, caseNumber, field, text));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("AES-GCM is not available", e);
        }
    }

    /** @return the value, or empty if the ciphertext was altered or uses another key */
    public static Optional<String> decrypt(byte[] key, String caseNumber, String field, byte[] ciphertext) {
        return decryptWithSalt(key, caseNumber, field, ciphertext).map(PersonalField::text);
    }

    /** Decrypts the value together with its salt, so that a third party can verify the commitment. */
    static Optional<PersonalField> decryptWithSalt(byte[] key, String caseNumber, String field, byte[] ciphertext) {
        try {
            byte[] nonce = Arrays.copyOf(ciphertext, NONCE_BYTES);
            byte[] plaintext = cipher(Cipher.DECRYPT_MODE, key, nonce, caseNumber, field)
                    .doFinal(ciphertext, NONCE_BYTES, ciphertext.length - NONCE_BYTES);
            String text = new String(plaintext, SALT_BYTES, plaintext.length - SALT_BYTES, StandardCharsets.UTF_8);
            return Optional.of(new PersonalField(caseNumber, new Salt(Arrays.copyOf(plaintext, SALT_BYTES)), text));
        } catch (AEADBadTagException | IllegalArgumentException | IndexOutOfBoundsException e) {
            return Optional.empty();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("AES-GCM is not available", e);
        }
    }

    private static Cipher cipher(int mode, byte[] key, byte[] nonce, String caseNumber, String field)
            throws GeneralSecurityException {
        Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
        cipher.init(mode, new SecretKeySpec(key, "AES"), new GCMParameterSpec(TAG_BITS, nonce));
        cipher.updateAAD(associatedData(caseNumber, field));
        return cipher;
    }

    private static String commitment(byte[] salt, String caseNumber, String field, byte[] text)
            throws GeneralSecurityException {
        Mac mac = Mac.getInstance("HmacSHA256");
        mac.init(new SecretKeySpec(salt, "HmacSHA256"));
        mac.update(associatedData(caseNumber, field));
        mac.update((byte) 0);
        return Base64.getUrlEncoder().withoutPadding().encodeToString(mac.doFinal(text));
    }

    private static byte[] associatedData(String caseNumber, String field) {
        return (caseNumber + "\0" + field).getBytes(StandardCharsets.UTF_8);
    }

    private static byte[] randomBytes(int length) {
        byte[] bytes = new byte[length];
        RANDOM.nextBytes(bytes);
        return bytes;
    }
}
