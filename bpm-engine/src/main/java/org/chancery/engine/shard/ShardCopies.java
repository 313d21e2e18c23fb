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

/** The shards that run on this node at present, shared by its engines. Thread-safe. */
public final class ShardCopies {

    private final Map<String, ShardCopy> running = new ConcurrentSkipListMap<>();

    /** Far fewer than a database has connections. */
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
     * Asks a further shard from within a transaction of the main one. Shards wait for the main one's connections while
     * they hold their own, so only a few may wait the other way round.
     *
     * @return false also if it cannot be asked now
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

    /** @throws EngineException.NotCurrent if it does not run here at present */
    public ShardCopy of(String shard) {
        return find(shard)
                .orElseThrow(() -> new EngineException.NotCurrent(
                        new IllegalStateException("the shard " + shard + " is not running")));
    }

    /** As {@link #of}; it starts first and stops last. */
    public ShardCopy main() {
        return of(Shards.MAIN);
    }
}
