package org.chancery.engine.login;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.chancery.engine.casefile.FieldSeal;
import org.chancery.ledger.PersonKeys;

/** Encrypts and decrypts login data for one command, fetching each subject key once. Not thread-safe. */
final class LoginSeals {

    /** The subject whose key encrypts entries without an account. */
    private static final String STRANGERS = "logins-of-strangers";

    private final PersonKeys keys;
    private final Map<String, Optional<byte[]>> held = new HashMap<>();

    LoginSeals(PersonKeys keys) {
        this.keys = keys;
    }

    /** Creates missing keys, except for erased persons. This waits for a quorum, so call it before the transaction. */
    static LoginSeals making(PersonKeys keys, Stream<String> persons) {
        LoginSeals seals = new LoginSeals(keys);
        List<String> lacking = persons.map(LoginSeals::holder)
                .distinct()
                .filter(person -> seals.key(person).isEmpty() && !keys.erased(person))
                .toList();
        if (!lacking.isEmpty()) {
            keys.createAll(lacking).forEach((person, key) -> seals.held.put(person, Optional.of(key)));
        }
        return seals;
    }

    /**
     * @param place binds the ciphertext to its row
     * @return an empty array if the person was erased
     */
    byte[] seal(String person, String place, String text) {
        return key(holder(person))
                .map(key -> FieldSeal.seal(key, place, "login", text).ciphertext())
                .orElse(new byte[0]);
    }

    Optional<String> open(String person, String place, byte[] sealed) {
        return sealed.length == 0
                ? Optional.empty()
                : key(holder(person)).flatMap(key -> FieldSeal.open(key, place, "login", sealed));
    }

    private Optional<byte[]> key(String holder) {
        return held.computeIfAbsent(holder, keys::find);
    }

    private static String holder(String person) {
        return person.isEmpty() ? STRANGERS : person;
    }
}
