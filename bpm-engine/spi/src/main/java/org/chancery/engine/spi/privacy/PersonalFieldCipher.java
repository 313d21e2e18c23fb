package org.chancery.engine.spi.privacy;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.Arrays;
import java.util.Base64;
import java.util.Optional;
import javax.crypto.AEADBadTagException;
import org.chancery.engine.api.crypto.AesGcm;
import org.chancery.ledger.CommittedValue.PersonalField;
import org.chancery.ledger.Salt;
import org.chancery.ledger.Sha256;

/**
 * Encrypts a personal field with AES-256-GCM under the subject key (NIST SP 800-38D). The output is a 12-byte random
 * nonce followed by the ciphertext of a 16-byte random salt and the UTF-8 value. The case number and field name are the
 * associated data, so a ciphertext moved to another row fails to decrypt.
 *
 * <p>The commitment is an HMAC-SHA-256 of the value, keyed with the salt. Anyone given the salt and value can verify
 * it, and the value cannot be guessed from it once the key is erased.
 */
public final class PersonalFieldCipher {
    private static final int SALT_BYTES = 16;

    /** The size of an encrypted empty value: nonce, salt and tag. */
    public static final int EMPTY_BYTES = 12 + SALT_BYTES + 16;

    /** An encrypted value and its commitment in unpadded base64url. */
    public record Encrypted(byte[] ciphertext, String commitment) {}

    private PersonalFieldCipher() {}

    public static Encrypted encrypt(byte[] key, String caseNumber, String field, String value) {
        byte[] salt = AesGcm.randomBytes(SALT_BYTES);
        byte[] text = value.getBytes(StandardCharsets.UTF_8);
        byte[] plaintext = ByteBuffer.allocate(SALT_BYTES + text.length)
                .put(salt)
                .put(text)
                .array();
        byte[] ciphertext = AesGcm.encrypt(key, associatedData(caseNumber, field), plaintext);
        return new Encrypted(ciphertext, commitment(salt, caseNumber, field, value));
    }

    /** @return the value, or empty if the ciphertext was altered or uses another key */
    public static Optional<String> decrypt(byte[] key, String caseNumber, String field, byte[] ciphertext) {
        return decryptWithSalt(key, caseNumber, field, ciphertext).map(PersonalField::text);
    }

    /** Like {@link #decrypt}, but also empty if the value is not the one to which its record has committed. */
    public static Optional<String> decryptCommitted(
            byte[] key, String caseNumber, String field, byte[] ciphertext, String commitment) {
        return decryptWithSalt(key, caseNumber, field, ciphertext)
                .filter(found -> commitment(found.salt().bytes(), caseNumber, field, found.text())
                        .equals(commitment))
                .map(PersonalField::text);
    }

    /** Returns whether both the ciphertext and the commitment are of this value. */
    public static boolean holds(byte[] key, String caseNumber, String field, Encrypted stored, String value) {
        return decryptCommitted(key, caseNumber, field, stored.ciphertext(), stored.commitment())
                .equals(Optional.of(value));
    }

    /** Decrypts the value together with its salt, so that a third party can verify the commitment. */
    public static Optional<PersonalField> decryptWithSalt(
            byte[] key, String caseNumber, String field, byte[] ciphertext) {
        try {
            byte[] plaintext = AesGcm.decrypt(key, associatedData(caseNumber, field), ciphertext);
            String text = new String(plaintext, SALT_BYTES, plaintext.length - SALT_BYTES, StandardCharsets.UTF_8);
            return Optional.of(new PersonalField(caseNumber, new Salt(Arrays.copyOf(plaintext, SALT_BYTES)), text));
        } catch (AEADBadTagException | IllegalArgumentException | IndexOutOfBoundsException e) {
            return Optional.empty();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("AES-GCM is not available", e);
        }
    }

    private static String commitment(byte[] salt, String caseNumber, String field, String value) {
        byte[] mac = Sha256.hmac(salt, caseNumber + "\0" + field + "\0" + value);
        return Base64.getUrlEncoder().withoutPadding().encodeToString(mac);
    }

    private static byte[] associatedData(String caseNumber, String field) {
        return (caseNumber + "\0" + field).getBytes(StandardCharsets.UTF_8);
    }
}
