package org.chancery.engine.conformance;

import java.util.Optional;
import org.chancery.audit.conformance.CheckerStateStore;
import org.chancery.ledger.LedgerException;

/**
 * Caches fetched models in the state store, so that a replayed case is checked against the same files. Callers still
 * verify the hash.
 */
final class CachingModelSource implements ModelFileSource {

    private static final String PREFIX = "model ";

    private final ModelFileSource delegate;
    private final CheckerStateStore store;

    CachingModelSource(ModelFileSource delegate, CheckerStateStore store) {
        this.delegate = delegate;
        this.store = store;
    }

    @Override
    public Optional<byte[]> findByHash(String sha256) {
        return readCached(sha256).or(() -> fetchAndCache(sha256));
    }

    private Optional<byte[]> readCached(String sha256) {
        try {
            return store.get(PREFIX + sha256);
        } catch (LedgerException | CheckerStateStore.StateMismatchException e) {
            return Optional.empty(); // treat as a cache miss
        }
    }

    private Optional<byte[]> fetchAndCache(String sha256) {
        Optional<byte[]> text = delegate.findByHash(sha256)
                .filter(found -> VerifiedModelCache.hash(found).equals(sha256));
        text.ifPresent(found -> cache(sha256, found));
        return text;
    }

    private void cache(String sha256, byte[] text) {
        try {
            store.put(PREFIX + sha256, text);
        } catch (LedgerException.Unavailable e) {
            // it will be fetched again next time
        }
    }
}
