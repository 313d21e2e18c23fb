package org.chancery.engine.spi.privacy;

import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.EngineException.NotPermitted;
import org.chancery.ledger.SubjectKeyStore;

/**
 * Provides subject keys, by person id, for encrypting case data. Creating keys needs a separate quorum round, so they
 * are created in one batch before the transaction and only looked up inside it.
 */
public final class CaseKeyProvider {

    private final SubjectKeyStore keys;

    public CaseKeyProvider(SubjectKeyStore keys) {
        this.keys = keys;
    }

    /**
     * Returns the keys, creating any that are missing.
     *
     * @throws NotPermitted if one of the persons was erased
     * @throws EngineException.NoQuorum if the keys could not be created
     */
    public Map<String, byte[]> getOrCreate(Collection<String> persons) {
        persons.forEach(this::requireNotErased);
        return keys.createAll(persons);
    }

    /** Returns whether every person has a key, or had one that was erased. */
    public boolean allExist(Collection<String> persons) {
        return persons.stream().allMatch(person -> keys.find(person).isPresent() || keys.isErased(person));
    }

    /**
     * Returns existing keys.
     *
     * @throws NotPermitted if one of the persons was erased
     * @throws EngineException.NotCurrent if one of them has no key
     */
    public Map<String, byte[]> requireExisting(Collection<String> persons) {
        Map<String, byte[]> found = new HashMap<>();
        for (String person : persons) {
            requireNotErased(person);
            found.put(
                    person,
                    keys.find(person)
                            .orElseThrow(() -> new EngineException.NotCurrent(
                                    new IllegalStateException("no key was created for person " + person))));
        }
        return found;
    }

    /** @throws NotPermitted if this person was erased */
    public void requireNotErased(String person) {
        if (keys.isErased(person)) {
            throw new NotPermitted("person.erased", Map.of());
        }
    }
}
