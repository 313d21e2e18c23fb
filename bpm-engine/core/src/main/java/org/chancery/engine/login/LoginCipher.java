package org.chancery.engine.login;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.chancery.engine.spi.privacy.PersonalFieldCipher;
import org.chancery.ledger.SubjectKeyStore;

/** Encrypts and decrypts login data for one command, fetching each subject key once. Not thread-safe. */
final class LoginCipher {

    /** The subject whose key encrypts entries without an account. */
    private static final String ANONYMOUS_SUBJECT = "logins-of-strangers";

    private final SubjectKeyStore keys;
    private final Map<String, Optional<byte[]>> keyCache = new HashMap<>();

    LoginCipher(SubjectKeyStore keys) {
        this.keys = keys;
    }

    /** Creates missing keys, except for erased persons. This waits for a quorum, so call it before the transaction. */
    static LoginCipher withKeysFor(SubjectKeyStore keys, Stream<String> persons) {
        LoginCipher cipher = new LoginCipher(keys);
        List<String> missing = persons.map(LoginCipher::subjectId)
                .distinct()
                .filter(person -> cipher.key(person).isEmpty() && !keys.isErased(person))
                .toList();
        if (!missing.isEmpty()) {
            keys.createAll(missing).forEach((person, key) -> cipher.keyCache.put(person, Optional.of(key)));
        }
        return cipher;
    }

    /**
     * @param rowId binds the ciphertext to its row
     * @return an empty array if the person was erased
     */
    byte[] encrypt(String person, String rowId, String text) {
        return key(subjectId(person))
                .map(key ->
                        PersonalFieldCipher.encrypt(key, rowId, "login", text).ciphertext())
                .orElse(new byte[0]);
    }

    Optional<String> decrypt(String person, String rowId, byte[] ciphertext) {
        return ciphertext.length == 0
                ? Optional.empty()
                : key(subjectId(person)).flatMap(key -> PersonalFieldCipher.decrypt(key, rowId, "login", ciphertext));
    }

    private Optional<byte[]> key(String subjectId) {
        return keyCache.computeIfAbsent(subjectId, keys::find);
    }

    private static String subjectId(String person) {
        return person.isEmpty() ? ANONYMOUS_SUBJECT : person;
    }
}
