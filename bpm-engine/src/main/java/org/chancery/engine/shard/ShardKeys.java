package org.chancery.engine.shard;

import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.chancery.engine.Shards;
import org.chancery.ledger.PersonKeys;

/**
 * Scopes subject keys to an additional shard. An applicant has a separate key per shard, so no shard can destroy data
 * that another still needs, and an erasure is decided in one transaction.
 */
public final class ShardKeys implements PersonKeys {

    private final String prefix;
    private final PersonKeys all;

    private ShardKeys(String shard, PersonKeys all) {
        this.prefix = shard + "/";
        this.all = all;
    }

    /** Returns the key store of any shard, including the main one. */
    public static PersonKeys of(String shard, PersonKeys all) {
        return shard.equals(Shards.MAIN) ? all : new ShardKeys(shard, all);
    }

    @Override
    public Map<String, byte[]> createAll(Collection<String> personIds) {
        Map<String, byte[]> keys = new HashMap<>();
        all.createAll(prefixed(personIds)).forEach((id, key) -> keys.put(id.substring(prefix.length()), key));
        return keys;
    }

    @Override
    public Optional<byte[]> find(String personId) {
        return all.find(prefix + personId);
    }

    @Override
    public Optional<byte[]> lookUp(String personId) {
        return all.lookUp(prefix + personId);
    }

    @Override
    public boolean erased(String personId) {
        return all.erased(prefix + personId);
    }

    @Override
    public Purge eraseAll(Collection<String> personIds) {
        return all.eraseAll(prefixed(personIds));
    }

    private List<String> prefixed(Collection<String> personIds) {
        return personIds.stream().map(prefix::concat).toList();
    }
}
