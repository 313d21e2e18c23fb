package org.chancery.engine.throwaway;

import java.security.SecureRandom;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.chancery.ledger.PersonKeys;

/** In-memory subject keys for a scenario's fictitious persons. Erasure is not supported. Not thread-safe. */
final class MemoryKeys implements PersonKeys {

    private static final int KEY_BYTES = 32;

    private final SecureRandom random = new SecureRandom();
    private final Map<String, byte[]> keys = new HashMap<>();

    void forget() {
        keys.clear();
    }

    @Override
    public Map<String, byte[]> createAll(Collection<String> personIds) {
        Map<String, byte[]> all = new HashMap<>();
        personIds.forEach(person -> all.put(person, keys.computeIfAbsent(person, unknown -> key())));
        return all;
    }

    private byte[] key() {
        byte[] key = new byte[KEY_BYTES];
        random.nextBytes(key);
        return key;
    }

    @Override
    public Optional<byte[]> find(String personId) {
        return Optional.ofNullable(keys.get(personId));
    }

    @Override
    public boolean erased(String personId) {
        return false;
    }

    @Override
    public Purge eraseAll(Collection<String> personIds) {
        throw new UnsupportedOperationException("scenarios do not support erasure");
    }
}
