package org.chancery.engine.shard;

import java.sql.Connection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.Semaphore;
import java.util.function.Predicate;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.node.ShardRegistry;

/** The shard replicas currently running on this node, shared by its engines. Thread-safe. */
public final class LocalShardReplicas {

    private final Map<String, ShardReplica> running = new ConcurrentSkipListMap<>();

    /** Well below the size of a connection pool. */
    private final Semaphore crossShardPermits = new Semaphore(4);

    private final RecentCommits commits = new RecentCommits();

    public RecentCommits commits() {
        return commits;
    }

    public void add(ShardReplica replica) {
        running.put(replica.name(), replica);
    }

    public void remove(String shard) {
        running.remove(shard);
    }

    public List<ShardReplica> all() {
        return List.copyOf(running.values());
    }

    public Optional<ShardReplica> find(String shard) {
        return Optional.ofNullable(running.get(shard));
    }

    /**
     * Tests a condition on an additional shard from a main shard transaction. Concurrency is limited to avoid a pool
     * deadlock, because shards also wait for main shard connections while holding their own.
     *
     * @return {@code false} if the condition fails or the shard cannot be queried now
     */
    boolean tryTest(String shard, Predicate<Connection> condition) {
        if (!crossShardPermits.tryAcquire()) {
            return false;
        }
        try {
            return find(shard).filter(replica -> replica.read(condition::test)).isPresent();
        } finally {
            crossShardPermits.release();
        }
    }

    /** @throws EngineException.NotCurrent if the shard is not running on this node */
    public ShardReplica require(String shard) {
        return find(shard)
                .orElseThrow(() -> new EngineException.NotCurrent(
                        new IllegalStateException("the shard " + shard + " is not running")));
    }

    /** Like {@link #require}, for the main shard, which starts first and stops last. */
    public ShardReplica main() {
        return require(ShardRegistry.MAIN);
    }
}
