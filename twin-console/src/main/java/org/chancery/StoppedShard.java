package org.chancery;

import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Function;
import org.chancery.engine.EngineConfig;
import org.chancery.engine.ShardedEngine;
import org.chancery.engine.Shards;
import org.chancery.ledger.Ledger;
import org.chancery.ledger.PersonKeys;
import org.chancery.ledger.Quorum;
import org.chancery.ledger.SideLedgers;

/**
 * A shard whose voters are running but whose engine is not, for commands that inspect its database.
 *
 * @param certain whether its ledger is known to hold all committed entries; if not, it must not be used for comparisons
 */
record StoppedShard(String name, Ledger ledger, EngineConfig config, PersonKeys keys, boolean certain) {

    /**
     * Returns the main shard, then the others by name. The others are awaited in parallel, since many may lack a quorum
     * for the same reason.
     *
     * @param patience the quorum timeout for each shard name
     */
    static List<StoppedShard> all(Quorum quorum, ChanceryProperties properties, Function<String, Duration> patience)
            throws InterruptedException {
        Ledger main = quorum.ledger();
        boolean certain = CertainLedger.await(main, patience.apply(Shards.MAIN));
        StoppedShard first =
                new StoppedShard(Shards.MAIN, main, config(properties, main), quorum.personKeys(), certain);
        List<Callable<StoppedShard>> others = further(main.sides()).stream()
                .<Callable<StoppedShard>>map(name -> () -> first.beside(name, patience.apply(name)))
                .toList();
        List<StoppedShard> all = new ArrayList<>(List.of(first));
        try (ExecutorService waiting = Executors.newCachedThreadPool()) {
            for (Future<StoppedShard> other : waiting.invokeAll(others)) {
                all.add(other.get());
            }
        } catch (ExecutionException e) {
            throw new IllegalStateException(e.getCause());
        }
        return all;
    }

    private StoppedShard beside(String other, Duration patience) throws InterruptedException {
        Ledger its = ledger.sides().ledger(other).orElseThrow();
        return new StoppedShard(
                other,
                its,
                config.ofShard(other),
                ShardedEngine.keysOf(other, keys),
                CertainLedger.await(its, patience));
    }

    private static List<String> further(SideLedgers sides) {
        return sides.all().entrySet().stream()
                .filter(side -> side.getValue().shard())
                .map(Map.Entry::getKey)
                .toList();
    }

    private static EngineConfig config(ChanceryProperties properties, Ledger ledger) {
        return new EngineConfig(
                        NodeParts.nodeName(ledger),
                        NodeParts.database(properties),
                        Clock.systemUTC(),
                        List.of(),
                        Map.of(),
                        false)
                .keepingIn(properties.data().resolve("engine"));
    }

    /** Returns the directory of the shard's H2 database, relative to the data directory. */
    String folder() {
        return name.equals(Shards.MAIN) ? "engine/h2" : "engine/shards/" + name + "/h2";
    }
}
