package org.chancery.engine.casefile;

import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.chancery.engine.EngineException;
import org.chancery.ledger.LedgerException;
import org.chancery.ledger.PersonKeys;

/**
 * The keys of persons with the engine's refusals. Their group elects a leader of its own, and meanwhile not even a read is
 * answered: whoever asked has not failed, and may ask again.
 */
public record EngineKeys(PersonKeys keys) implements PersonKeys {

    @Override
    public Map<String, byte[]> createAll(Collection<String> personIds) {
        return answer(() -> keys.createAll(personIds));
    }

    @Override
    public Optional<byte[]> find(String personId) {
        return answer(() -> keys.find(personId));
    }

    @Override
    public Optional<byte[]> lookUp(String personId) {
        return answer(() -> keys.lookUp(personId));
    }

    @Override
    public boolean erased(String personId) {
        return answer(() -> keys.erased(personId));
    }

    /** With the ledger's own refusals: of an erasure nobody may say that nothing was changed. */
    @Override
    public Purge eraseAll(Collection<String> personIds) {
        return keys.eraseAll(personIds);
    }

    private static <T> T answer(Supplier<T> question) {
        try {
            return question.get();
        } catch (LedgerException.NoQuorum e) {
            throw new EngineException.NoQuorum(e);
        } catch (LedgerException e) {
            throw new EngineException.NotCurrent(e); // a key is created once, however often it is asked for
        }
    }
}
