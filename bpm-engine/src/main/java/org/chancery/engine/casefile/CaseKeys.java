package org.chancery.engine.casefile;

import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import org.chancery.engine.EngineException;
import org.chancery.engine.EngineException.NotPermitted;
import org.chancery.ledger.PersonKeys;

/**
 * Provides subject keys, by person id, for encrypting case data. Creating keys needs a separate quorum round, so they
 * are created in one batch before the transaction and only looked up inside it.
 */
public final class CaseKeys {

    private final PersonKeys keys;

    public CaseKeys(PersonKeys keys) {
        this.keys = keys;
    }

    /**
     * Returns the keys, creating any that are missing.
     *
     * @throws NotPermitted if one of the persons was erased
     * @throws EngineException.NoQuorum if the keys could not be created
     */
    public Map<String, byte[]> made(Collection<String> persons) {
        persons.forEach(this::refuseErased);
        return keys.createAll(persons);
    }

    /** Returns whether every person has a key, or had one that was erased. */
    public boolean exist(Collection<String> persons) {
        return persons.stream().allMatch(person -> keys.find(person).isPresent() || keys.erased(person));
    }

    /**
     * Returns existing keys.
     *
     * @throws NotPermitted if one of the persons was erased
     * @throws EngineException.NotCurrent if one of them has no key
     */
    public Map<String, byte[]> held(Collection<String> persons) {
        Map<String, byte[]> held = new HashMap<>();
        for (String person : persons) {
            refuseErased(person);
            held.put(
                    person,
                    keys.find(person)
                            .orElseThrow(() -> new EngineException.NotCurrent(
                                    new IllegalStateException("no key was created for person " + person))));
        }
        return held;
    }

    /** @throws NotPermitted if this person was erased */
    public void refuseErased(String person) {
        if (keys.erased(person)) {
            throw new NotPermitted("person.erased", Map.of());
        }
    }
}
