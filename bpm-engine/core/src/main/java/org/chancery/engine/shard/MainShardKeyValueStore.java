package org.chancery.engine.shard;

import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.bundle.KeyValueStore;
import org.chancery.engine.keyvalue.KeyValueRepository;
import org.chancery.engine.persistence.CaseArchive;
import org.chancery.engine.persistence.CaseRepository;
import org.chancery.engine.spi.record.RecordDigests;

/**
 * The key-value store shared by all shards, in a main shard transaction. An entry from a case in another shard starts as a
 * reservation, because that case's transaction may still fail. Others see the key as taken, unless the case ends
 * without committing the entry.
 */
final class MainShardKeyValueStore implements KeyValueStore {

    private static final String HOLDERS = "shard-reserved";
    private static final String SEPARATOR = "/";

    private final KeyValueRepository rows;
    private final LocalShardReplicas replicas;
    private final Optional<String> requester;

    /** @param requester a case in another shard that has no local entry for the key; empty for a main shard case */
    MainShardKeyValueStore(Connection main, LocalShardReplicas replicas, Optional<ShardCoordinator.Holder> requester) {
        this.rows = new KeyValueRepository(main);
        this.replicas = replicas;
        this.requester = requester.map(holder -> holder.shard() + SEPARATOR + holder.filing());
    }

    /** Hashes several parts into one key, since each part may already have the maximum length. */
    static String keyOf(Object... parts) {
        return RecordDigests.hash(Stream.of(parts)
                .map(Object::toString)
                .collect(Collectors.joining("\0"))
                .getBytes(StandardCharsets.UTF_8));
    }

    @Override
    public Optional<String> find(String register, String key) {
        return rows.find(register, key).filter(value -> isTaken(register, key));
    }

    /** Returns whether exactly this entry is reserved for the requester. */
    boolean isReserved(String register, String key, String value) {
        return rows.find(HOLDERS, keyOf(register, key)).equals(requester)
                && rows.find(register, key).equals(Optional.of(value));
    }

    private boolean isTaken(String register, String key) {
        Optional<String> holder = rows.find(HOLDERS, keyOf(register, key));
        return holder.isEmpty() || !holder.equals(requester) && !isAbandoned(holder.get(), register, key);
    }

    /** Safe on a lagging replica, because a case's entries always precede its end. */
    private boolean isAbandoned(String holder, String register, String key) {
        String[] parts = holder.split(SEPARATOR);
        return replicas.tryTest(
                parts[0],
                connection -> hasEnded(connection, parts[1])
                        && new KeyValueRepository(connection)
                                .find(register, key)
                                .isEmpty());
    }

    private static boolean hasEnded(Connection shard, String submissionKey) {
        return new CaseRepository(shard)
                .findByIdempotencyKey(submissionKey)
                .filter(found -> found.endedAt().isPresent())
                .filter(ended -> !CaseArchive.of(shard).isAheadOfDatabase(ended.number()))
                .isPresent();
    }

    @Override
    public boolean putIfAbsent(String register, String key, String value) {
        if (!rows.putIfAbsent(register, key, value)) {
            if (isTaken(register, key)) {
                return false;
            }
            rows.replace(register, key, value); // locks the row against a concurrent takeover
            if (isTaken(register, key)) {
                throw new EngineException.NotCurrent(null);
            }
            rows.remove(HOLDERS, keyOf(register, key));
        }
        requester.ifPresent(holder -> rows.putIfAbsent(HOLDERS, keyOf(register, key), holder));
        return true;
    }

    @Override
    public long current(String counter) {
        return rows.current(counter);
    }

    @Override
    public long next(String counter) {
        return rows.next(counter);
    }
}
