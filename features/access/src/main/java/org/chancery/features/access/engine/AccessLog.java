package org.chancery.features.access.engine;

import java.nio.charset.StandardCharsets;
import java.util.Base64;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.spi.privacy.PersonalFieldCipher;
import org.chancery.ledger.Sha256;

/**
 * One access log. Everything about it derives from one subject key, so erasing that key leaves its rows and its entries in
 * the ledger unreadable and unlinkable.
 */
final class AccessLog {

    private final String proofKey;
    private final byte[] encryptionKey;

    /** @param scope tells apart the logs that share a subject key */
    AccessLog(byte[] subjectKey, String scope) {
        proofKey = encode(Sha256.hmac(subjectKey, "access log proof " + scope));
        encryptionKey = Sha256.hmac(subjectKey, "access log content " + scope);
    }

    /** Returns the key with which the person recognises the log's entries in the ledger. It decrypts nothing. */
    String proofKey() {
        return proofKey;
    }

    /** Returns the name under which tables have the log. */
    String name() {
        return Sha256.base64Url(proofKey);
    }

    /** Returns an entry's key in the state map. */
    String tag(long number) {
        return encode(Sha256.hmac(proofKey.getBytes(StandardCharsets.UTF_8), String.valueOf(number)));
    }

    /** @param row binds the ciphertext to its row */
    String encrypt(String row, Object value) {
        return encode(PersonalFieldCipher.encrypt(encryptionKey, name(), row, EntryCodec.write(value))
                .ciphertext());
    }

    /** @throws EngineException.Failed if the row was altered, so that a tracker is never silently incomplete */
    <T> T decrypt(String row, String ciphertext, Class<T> type) {
        return PersonalFieldCipher.decrypt(
                        encryptionKey, name(), row, Base64.getUrlDecoder().decode(ciphertext))
                .map(json -> EntryCodec.read(json, type))
                .orElseThrow(() -> new EngineException.Failed("a row of an access log cannot be decrypted", null));
    }

    static String encode(byte[] bytes) {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
    }
}
