package org.chancery.engine.shard;

import java.sql.Connection;
import java.util.Optional;
import java.util.function.Function;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.bundle.KeyValueStore;
import org.chancery.engine.keyvalue.KeyValueRepository;

/**
 * The key-value store shared by all shards, in an additional shard's transaction. Keys and numbers are unique across shards.
 * The main shard records a reservation first, and this shard then marks it as used. A retried transaction therefore
 * finds its key still available and gets the same number.
 */
final class ReservingKeyValueStore implements KeyValueStore {

    private final KeyValueRepository used;
    private final LocalShardReplicas replicas;
    private final ShardCoordinator.Holder holder;

    ReservingKeyValueStore(Connection connection, LocalShardReplicas replicas, ShardCoordinator.Holder holder) {
        this.used = new KeyValueRepository(connection);
        this.replicas = replicas;
        this.holder = holder;
    }

    @Override
    public Optional<String> find(String register, String key) {
        return used.find(register, key).or(() -> queryMain(registers -> registers.find(register, key)));
    }

    @Override
    public long current(String counter) {
        return queryMain(registers -> registers.current(counter));
    }

    private <T> T queryMain(Function<KeyValueStore, T> query) {
        return replicas.main()
                .read(main -> query.apply(new MainShardKeyValueStore(main, replicas, Optional.of(holder))));
    }

    @Override
    public boolean putIfAbsent(String register, String key, String value) {
        if (find(register, key).isPresent() || !used.putIfAbsent(register, key, value)) {
            return false;
        }
        if (!PrerequisiteRunner.call(() -> replicas.main().coordinator().reserve(holder, register, key, value))) {
            throw new EngineException.NotCurrent(null); // the same key was reserved concurrently
        }
        return true;
    }

    @Override
    public long next(String counter) {
        String ticket = takeTicket(counter);
        return PrerequisiteRunner.call(() -> replicas.main().coordinator().nextNumber(holder, counter, ticket));
    }

    @Override
    public Optional<String> issue(String register, String prefix, String value) {
        String ticket = takeTicket(register);
        Optional<String> key = PrerequisiteRunner.call(
                () -> replicas.main().coordinator().issue(holder, register, prefix, value, ticket));
        return key.isPresent() && used.putIfAbsent(register, key.get(), value) ? key : Optional.empty();
    }

    /** Returns the idempotency key of this case's next allocation. */
    private String takeTicket(String counter) {
        for (int nth = 1; ; nth++) {
            String ticket = MainShardKeyValueStore.keyOf(counter, holder.shard(), holder.filing(), nth);
            if (used.putIfAbsent(DefaultShardCoordinator.ALLOCATIONS, ticket, "used")) {
                return ticket;
            }
        }
    }
}
