package org.chancery.engine.node;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Function;
import org.chancery.audit.conformance.ConformanceChecker;
import org.chancery.audit.conformance.ConformanceService;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.cases.CaseService;
import org.chancery.engine.api.integrity.AuditReport;
import org.chancery.engine.api.integrity.IntegrityService;
import org.chancery.engine.api.node.CommitTiming;
import org.chancery.engine.api.node.Engine;
import org.chancery.engine.api.node.EngineAvailability;
import org.chancery.engine.api.node.EngineConfig;
import org.chancery.engine.api.node.EngineServices;
import org.chancery.engine.api.node.NodeWorkload;
import org.chancery.engine.api.node.ShardRegistry;
import org.chancery.engine.gate.CommitFailpoints;
import org.chancery.engine.routing.DefaultShardRegistry;
import org.chancery.engine.routing.ShardRouter;
import org.chancery.engine.shard.LocalShardReplicas;
import org.chancery.engine.shard.ShardContext;
import org.chancery.engine.spi.privacy.ShardScopedSubjectKeyStore;
import org.chancery.ledger.Ledger;
import org.chancery.ledger.SubjectKeyStore;

/**
 * Combines the engines of all {@linkplain ShardRegistry shards} on a node. Cases, tasks, certifications, erasures and
 * models span all shards. Lists omit any shard that is not running on this node, as reported by
 * {@link ShardRegistry#all}.
 *
 * <p>Methods that concern a single ledger or database apply to the main shard: {@link #ledger}, {@link #integrity},
 * {@link #audit}, {@link #availability}, {@link #newConformanceChecker} and {@link CaseService#latestStatus}. Use
 * {@link ShardRegistry#engine} for the others.
 */
public final class ShardedEngine implements Engine {

    private final EngineNode main;
    private final DefaultShardRegistry shards;
    private final EngineServices services;
    private final List<Runnable> changeListeners = new CopyOnWriteArrayList<>();
    private final List<Consumer<CommitTiming>> commitListeners = new CopyOnWriteArrayList<>();
    private final Map<String, Engine> started = new HashMap<>();
    private final List<Consumer<Engine>> registrations = new ArrayList<>();

    private ShardedEngine(EngineConfig config, Ledger ledger, SubjectKeyStore keys, CommitFailpoints failpoints) {
        LocalShardReplicas replicas = new LocalShardReplicas();
        main = forwardEvents(EngineNode.start(
                config, ledger, keys, failpoints, new ShardContext(ShardRegistry.MAIN, replicas, config.clock())));
        shards = new DefaultShardRegistry(main, replicas, keys, (name, shardLedger) -> {
            ShardContext shard = new ShardContext(name, replicas, config.clock());
            EngineNode node =
                    EngineNode.start(config.forShard(name), shardLedger, keysForShard(name, keys), failpoints, shard);
            return addRegisteredServices(name, attachChecker(forwardEvents(node)));
        });
        services = main.registry().crossShardProxies(new ShardRouter(shards));
    }

    /**
     * Starts the main shard like {@link EngineNode#start}, then starts the other shards and gives their witnesses
     * conformance checkers. A shard that fails to start is retried while the others run.
     *
     * @param ledger the main ledger
     */
    public static ShardedEngine start(EngineConfig config, Ledger ledger, SubjectKeyStore keys) {
        return start(config, ledger, keys, CommitFailpoints.NONE);
    }

    /** Starts an engine that reports every shard's commit stages to the failpoints. For fault injection tests. */
    public static ShardedEngine start(
            EngineConfig config, Ledger ledger, SubjectKeyStore keys, CommitFailpoints failpoints) {
        ShardedEngine engine = new ShardedEngine(config, ledger, keys, failpoints);
        try {
            engine.shards.start();
            return engine;
        } catch (RuntimeException e) {
            engine.close();
            throw e;
        }
    }

    /** Returns one shard's view of the shared subject key store. */
    public static SubjectKeyStore keysForShard(String shard, SubjectKeyStore all) {
        return ShardScopedSubjectKeyStore.of(shard, all);
    }

    private EngineNode forwardEvents(EngineNode shard) {
        shard.onChange(() -> changeListeners.forEach(Runnable::run));
        shard.onCommit(timing -> commitListeners.forEach(listener -> listener.accept(timing)));
        return shard;
    }

    private static Engine attachChecker(Engine shard) {
        try {
            ConformanceService.of(shard.ledger().witnesses()).startChecking(shard::newConformanceChecker);
            return shard;
        } catch (RuntimeException e) {
            shard.close();
            throw e;
        }
    }

    private synchronized Engine addRegisteredServices(String name, Engine shard) {
        registrations.forEach(registration -> registration.accept(shard));
        started.put(name, shard);
        return shard;
    }

    @Override
    public synchronized <T> void register(Class<T> type, Function<Engine, T> factory) {
        main.register(type, factory);
        registrations.add(shard -> shard.register(type, factory));
        started.values().forEach(registrations.getLast());
    }

    /**
     * Waits for a {@linkplain EngineConfig#withBackgroundDeployment background deployment}, and repeats it on this thread
     * if it failed. Returns at once on a standby.
     */
    public void awaitDeployment() {
        main.awaitDeployment();
    }

    public ShardRegistry shards() {
        return shards;
    }

    /** Returns whether the person was erased from every case, so they should not be named anywhere else. */
    public boolean isErased(String personId) {
        return shards.applicants().isErased(personId);
    }

    @Override
    public <T> T service(Class<T> type) {
        return services.service(type);
    }

    @Override
    public AuditReport audit(Actor actor) {
        return main.audit(actor);
    }

    @Override
    public IntegrityService integrity() {
        return main.integrity();
    }

    @Override
    public Ledger ledger() {
        return main.ledger();
    }

    @Override
    public ConformanceChecker newConformanceChecker() {
        return main.newConformanceChecker();
    }

    @Override
    public EngineAvailability availability() {
        return main.availability();
    }

    @Override
    public long replayLag() {
        return shards.engines().stream().mapToLong(Engine::replayLag).sum();
    }

    @Override
    public Duration longestRunningJob() {
        return shards.engines().stream()
                .map(Engine::longestRunningJob)
                .max(Duration::compareTo)
                .orElse(Duration.ZERO);
    }

    @Override
    public NodeWorkload workload() {
        return shards.engines().stream()
                .map(Engine::workload)
                .reduce(NodeWorkload::plus)
                .orElseThrow();
    }

    @Override
    public boolean catchUp(Duration timeout) {
        return shards.catchUp(timeout);
    }

    @Override
    public AutoCloseable onChange(Runnable listener) {
        changeListeners.add(listener);
        return () -> changeListeners.remove(listener);
    }

    @Override
    public void onCommit(Consumer<CommitTiming> listener) {
        commitListeners.add(listener);
    }

    @Override
    public void close() {
        try (main) {
            shards.close();
        }
    }
}
