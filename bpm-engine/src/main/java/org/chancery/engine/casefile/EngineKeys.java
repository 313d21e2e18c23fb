package org.chancery.engine.casefile;

import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.chancery.engine.EngineException;
import org.chancery.ledger.LedgerException;
import org.chancery.ledger.PersonKeys;

/**
 * Wraps the subject key store and translates its errors into retryable engine exceptions. Its Raft group elects its own
 * leader, and even reads fail during an election.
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

    /** Does not translate errors, because a failed erasure must not be reported as having changed nothing. */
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
            throw new EngineException.NotCurrent(e); // safe to retry: key creation is idempotent
        }
    }
}
