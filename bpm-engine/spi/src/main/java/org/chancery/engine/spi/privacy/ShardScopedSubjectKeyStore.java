package org.chancery.engine.spi.privacy;

import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.chancery.engine.api.node.ShardRegistry;
import org.chancery.ledger.SubjectKeyStore;

/**
 * Scopes subject keys to an additional shard. An applicant has a separate key per shard, so no shard can destroy data
 * that another still needs, and an erasure is decided in one transaction.
 */
public final class ShardScopedSubjectKeyStore implements SubjectKeyStore {

    private final String prefix;
    private final SubjectKeyStore delegate;

    private ShardScopedSubjectKeyStore(String shard, SubjectKeyStore delegate) {
        this.prefix = shard + "/";
        this.delegate = delegate;
    }

    /** Returns the key store of any shard, including the main one. */
    public static SubjectKeyStore of(String shard, SubjectKeyStore delegate) {
        return shard.equals(ShardRegistry.MAIN) ? delegate : new ShardScopedSubjectKeyStore(shard, delegate);
    }

    /** Returns the main shard's key store, given that of any shard. */
    public static SubjectKeyStore main(SubjectKeyStore keys) {
        return switch (keys) {
            case EngineSubjectKeyStore engine -> new EngineSubjectKeyStore(main(engine.delegate()));
            case ShardScopedSubjectKeyStore scoped -> scoped.delegate;
            default -> keys;
        };
    }

    @Override
    public Map<String, byte[]> createAll(Collection<String> personIds) {
        Map<String, byte[]> keys = new HashMap<>();
        delegate.createAll(prefixed(personIds)).forEach((id, key) -> keys.put(id.substring(prefix.length()), key));
        return keys;
    }

    @Override
    public Optional<byte[]> find(String personId) {
        return delegate.find(prefix + personId);
    }

    @Override
    public Optional<byte[]> findCached(String personId) {
        return delegate.findCached(prefix + personId);
    }

    @Override
    public boolean isErased(String personId) {
        return delegate.isErased(prefix + personId);
    }

    @Override
    public PurgeResult eraseAll(Collection<String> personIds) {
        return delegate.eraseAll(prefixed(personIds));
    }

    private List<String> prefixed(Collection<String> personIds) {
        return personIds.stream().map(prefix::concat).toList();
    }
}
