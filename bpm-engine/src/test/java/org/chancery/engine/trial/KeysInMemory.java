package org.chancery.engine.trial;

import java.security.SecureRandom;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.chancery.ledger.PersonKeys;

/** An in-memory subject key store that needs no quorum. */
public final class KeysInMemory implements PersonKeys {

    private final Map<String, byte[]> keys = new ConcurrentHashMap<>();
    private final Set<String> erased = new HashSet<>();
    private final Set<String> outOfReach = ConcurrentHashMap.newKeySet();
    private int changes;

    @Override
    public synchronized Map<String, byte[]> createAll(Collection<String> personIds) {
        if (personIds.stream().anyMatch(erased::contains)) {
            throw new IllegalStateException("erased");
        }
        changes += keys.keySet().containsAll(personIds) ? 0 : 1;
        Map<String, byte[]> all = new HashMap<>();
        personIds.forEach(personId -> all.put(personId, keys.computeIfAbsent(personId, id -> {
            byte[] key = new byte[32];
            new SecureRandom().nextBytes(key);
            return key;
        })));
        return all;
    }

    /** Returns the number of calls that created keys; each would need a quorum in production. */
    public synchronized int changes() {
        return changes;
    }

    /** Returns the mutable set of subjects whose keys are unavailable, as on a lagging member without a quorum. */
    public Set<String> outOfReach() {
        return outOfReach;
    }

    @Override
    public Optional<byte[]> find(String personId) {
        return Optional.ofNullable(keys.get(personId)).filter(key -> !outOfReach.contains(personId));
    }

    @Override
    public synchronized boolean erased(String personId) {
        return erased.contains(personId);
    }

    @Override
    public synchronized Purge eraseAll(Collection<String> personIds) {
        personIds.forEach(keys::remove);
        erased.addAll(personIds);
        return new Purge(List.of("voter-1", "voter-2", "voter-3"), List.of());
    }
}
