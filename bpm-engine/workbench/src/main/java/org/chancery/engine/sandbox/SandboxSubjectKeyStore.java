package org.chancery.engine.sandbox;

import java.security.SecureRandom;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.chancery.ledger.SubjectKeyStore;

/** In-memory subject keys for a scenario's fictitious persons. Not thread-safe. */
final class SandboxSubjectKeyStore implements SubjectKeyStore {

    private static final int KEY_BYTES = 32;

    private final SecureRandom random = new SecureRandom();
    private final Map<String, byte[]> keys = new HashMap<>();
    private final Set<String> erased = new HashSet<>();

    void clear() {
        erased.clear();
        keys.clear();
    }

    @Override
    public Map<String, byte[]> createAll(Collection<String> personIds) {
        if (personIds.stream().anyMatch(erased::contains)) {
            throw new IllegalStateException("a key was erased");
        }
        Map<String, byte[]> all = new HashMap<>();
        personIds.forEach(person -> all.put(person, keys.computeIfAbsent(person, unknown -> randomKey())));
        return all;
    }

    private byte[] randomKey() {
        byte[] key = new byte[KEY_BYTES];
        random.nextBytes(key);
        return key;
    }

    @Override
    public Optional<byte[]> find(String personId) {
        return Optional.ofNullable(keys.get(personId));
    }

    @Override
    public boolean isErased(String personId) {
        return erased.contains(personId);
    }

    @Override
    public PurgeResult eraseAll(Collection<String> personIds) {
        personIds.forEach(keys::remove);
        erased.addAll(personIds);
        return new PurgeResult(List.of(SandboxEngine.NAME), List.of());
    }
}
