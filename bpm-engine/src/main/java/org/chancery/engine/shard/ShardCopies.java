package org.chancery.engine.shard;

import java.sql.Connection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.Semaphore;
import java.util.function.Predicate;
import org.chancery.engine.EngineException;
import org.chancery.engine.Shards;

/** The shard replicas currently running on this node, shared by its engines. Thread-safe. */
public final class ShardCopies {

    private final Map<String, ShardCopy> running = new ConcurrentSkipListMap<>();

    /** Well below the size of a connection pool. */
    private final Semaphore glances = new Semaphore(4);

    public void add(ShardCopy copy) {
        running.put(copy.name(), copy);
    }

    public void remove(String shard) {
        running.remove(shard);
    }

    public List<ShardCopy> all() {
        return List.copyOf(running.values());
    }

    public Optional<ShardCopy> find(String shard) {
        return Optional.ofNullable(running.get(shard));
    }

    /**
     * Tests a condition on an additional shard from a main shard transaction. Concurrency is limited to avoid a pool
     * deadlock, because shards also wait for main shard connections while holding their own.
     *
     * @return {@code false} if the condition fails or the shard cannot be queried now
     */
    boolean confirms(String shard, Predicate<Connection> question) {
        if (!glances.tryAcquire()) {
            return false;
        }
        try {
            return find(shard).filter(copy -> copy.read(question::test)).isPresent();
        } finally {
            glances.release();
        }
    }

    /** @throws EngineException.NotCurrent if the shard is not running on this node */
    public ShardCopy of(String shard) {
        return find(shard)
                .orElseThrow(() -> new EngineException.NotCurrent(
                        new IllegalStateException("the shard " + shard + " is not running")));
    }

    /** Like {@link #of}, for the main shard, which starts first and stops last. */
    public ShardCopy main() {
        return of(Shards.MAIN);
    }
}
