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
import org.chancery.engine.api.node.EngineConfig;
import org.chancery.engine.api.node.ShardRegistry;
import org.chancery.engine.node.ShardedEngine;
import org.chancery.ledger.Ledger;
import org.chancery.ledger.SideLedgerService;
import org.chancery.ledger.SubjectKeyStore;
import org.chancery.ledger.node.LedgerNode;

/**
 * A shard whose voters are running but whose engine is not, for commands that inspect its database.
 *
 * @param caughtUp whether its ledger is known to hold all committed entries; if not, it must not be used for
 *     comparisons
 */
public record OfflineShard(String name, Ledger ledger, EngineConfig config, SubjectKeyStore keys, boolean caughtUp) {

    /** The default maximum wait for a shard's quorum. */
    public static final Duration QUORUM_TIMEOUT = Duration.ofSeconds(60);

    /**
     * Returns the main shard, then the others by name. The others are awaited in parallel, since many may lack a quorum
     * for the same reason.
     *
     * @param timeout the quorum timeout for each shard name
     */
    public static List<OfflineShard> openAll(
            LedgerNode ledgerNode, ChanceryProperties properties, Function<String, Duration> timeout)
            throws InterruptedException {
        Ledger main = ledgerNode.ledger();
        boolean caughtUp = LedgerCatchUp.await(main, timeout.apply(ShardRegistry.MAIN));
        OfflineShard first = new OfflineShard(
                ShardRegistry.MAIN, main, config(properties, main), ledgerNode.subjectKeys(), caughtUp);
        List<Callable<OfflineShard>> others = sideShardNames(main.sideLedgers()).stream()
                .<Callable<OfflineShard>>map(name -> () -> first.openSideShard(name, timeout.apply(name)))
                .toList();
        List<OfflineShard> all = new ArrayList<>(List.of(first));
        try (ExecutorService executor = Executors.newCachedThreadPool()) {
            for (Future<OfflineShard> other : executor.invokeAll(others)) {
                all.add(other.get());
            }
        } catch (ExecutionException e) {
            throw new IllegalStateException(e.getCause());
        }
        return all;
    }

    private OfflineShard openSideShard(String other, Duration timeout) throws InterruptedException {
        Ledger shardLedger = ledger.sideLedgers().ledger(other).orElseThrow();
        return new OfflineShard(
                other,
                shardLedger,
                config.forShard(other),
                ShardedEngine.keysForShard(other, keys),
                LedgerCatchUp.await(shardLedger, timeout));
    }

    private static List<String> sideShardNames(SideLedgerService sideLedgers) {
        return sideLedgers.all().entrySet().stream()
                .filter(side -> side.getValue().shard())
                .map(Map.Entry::getKey)
                .toList();
    }

    private static EngineConfig config(ChanceryProperties properties, Ledger ledger) {
        return new EngineConfig(
                        NodeConfiguration.nodeName(ledger),
                        NodeConfiguration.database(properties),
                        Clock.systemUTC(),
                        List.of(),
                        Map.of(),
                        false)
                .withDataDirectory(properties.data().resolve("engine"));
    }

    /** Returns the directory of the shard's H2 database, relative to the data directory. */
    public String databaseDirectory() {
        return name.equals(ShardRegistry.MAIN) ? "engine/h2" : "engine/shards/" + name + "/h2";
    }
}
