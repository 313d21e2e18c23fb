package org.chancery.engine.gate;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.UUID;
import org.chancery.engine.api.RecordId;
import org.chancery.engine.spi.record.RecordDigests;
import org.chancery.ledger.Sha256;

/**
 * Computes commitments to named values, each of which can later be disclosed on its own. A commitment is the SHA-256 of
 * the salt, the name, a zero byte and the value, in UTF-8. It is not truncated, because 128-bit binding security needs
 * 256 bits.
 *
 * <p>A salt is the first 16 bytes of the HMAC-SHA-256 of the transition number, a zero byte and the name, keyed with
 * the record's seed. Nothing is stored per value, and disclosing one salt reveals nothing about the others. A
 * single-case record derives its seed from the case's salt, which is in a gated row. Other records store a seed in
 * their private part.
 */
final class ValueCommitments {

    /** Length in bytes of a record's seed and of each salt. */
    static final int SALT_LENGTH = 16;

    private ValueCommitments() {}

    /**
     * @param caseSalt the salt of the record's only case; never disclosed, because all the case's salts derive from it
     * @param record the record id
     * @return the first 16 bytes of the HMAC-SHA-256 of 'set', a zero byte and the record id in its text form, keyed
     *     with the case's salt
     */
    static byte[] seed(byte[] caseSalt, UUID record) {
        return Arrays.copyOf(Sha256.hmac(caseSalt, "set\0" + RecordId.format(record)), SALT_LENGTH);
    }

    /**
     * @param transition number of the transition within its record, from 0
     * @return the commitment, base64url
     */
    static String commit(byte[] seed, int transition, String name, String value) {
        MessageDigest commitment = Sha256.newDigest();
        commitment.update(salt(seed, transition, name));
        commitment.update(utf8(name));
        commitment.update((byte) 0);
        return RecordDigests.base64Url(commitment.digest(utf8(value)));
    }

    static byte[] salt(byte[] seed, int transition, String name) {
        return Arrays.copyOf(Sha256.hmac(seed, transition + "\0" + name), SALT_LENGTH);
    }

    private static byte[] utf8(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
