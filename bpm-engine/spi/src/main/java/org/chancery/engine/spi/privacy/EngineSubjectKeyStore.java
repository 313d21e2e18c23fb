package org.chancery.engine.spi.privacy;

import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.chancery.engine.api.EngineException;
import org.chancery.ledger.LedgerException;
import org.chancery.ledger.SubjectKeyStore;

/**
 * Wraps the subject key store and translates its errors into retryable engine exceptions. Its Raft group elects its own
 * leader, and even reads fail during an election.
 */
public record EngineSubjectKeyStore(SubjectKeyStore delegate) implements SubjectKeyStore {

    @Override
    public Map<String, byte[]> createAll(Collection<String> personIds) {
        return translateErrors(() -> delegate.createAll(personIds));
    }

    @Override
    public Optional<byte[]> find(String personId) {
        return translateErrors(() -> delegate.find(personId));
    }

    @Override
    public Optional<byte[]> findCached(String personId) {
        return translateErrors(() -> delegate.findCached(personId));
    }

    @Override
    public boolean isErased(String personId) {
        return translateErrors(() -> delegate.isErased(personId));
    }

    /** Does not translate errors, because a failed erasure must not be reported as having changed nothing. */
    @Override
    public PurgeResult eraseAll(Collection<String> personIds) {
        return delegate.eraseAll(personIds);
    }

    private static <T> T translateErrors(Supplier<T> call) {
        try {
            return call.get();
        } catch (LedgerException.NoQuorum e) {
            throw new EngineException.NoQuorum(e);
        } catch (LedgerException e) {
            throw new EngineException.NotCurrent(e); // safe to retry: key creation is idempotent
        }
    }
}
