package org.chancery.engine.routing;

import java.sql.Connection;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.concurrent.DaemonThreads;
import org.chancery.engine.api.node.Engine;
import org.chancery.engine.api.node.ShardRegistry;
import org.chancery.engine.shard.JurisdictionMap;
import org.chancery.engine.shard.LocalShardReplicas;
import org.chancery.engine.shard.ShardIdScheme;
import org.chancery.ledger.Ledger;
import org.chancery.ledger.SubjectKeyStore;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs an engine for each shard registered in the main shard. A shard that fails to start does not affect the others.
 */
public final class DefaultShardRegistry implements ShardRegistry, AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(DefaultShardRegistry.class);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(500);

    /** Maximum wait for a newly added shard, which needs an election, a database and an engine. */
    private static final Duration START_TIMEOUT = Duration.ofSeconds(20);

    private static final Duration CATCH_UP_TIMEOUT = Duration.ofSeconds(2);

    private final Engine main;
    private final LocalShardReplicas replicas;
    private final CrossShardApplicantLookup applicants;
    private final BiFunction<String, Ledger, Engine> engineFactory;
    private final Map<String, ShardSupervisor> additional = new ConcurrentSkipListMap<>();
    private final AtomicBoolean changed = new AtomicBoolean();
    private final ScheduledExecutorService scheduler = DaemonThreads.scheduler("shards");

    /** @param engineFactory starts a shard's engine on its ledger */
    public DefaultShardRegistry(
            Engine main,
            LocalShardReplicas replicas,
            SubjectKeyStore keys,
            BiFunction<String, Ledger, Engine> engineFactory) {
        this.main = main;
        this.replicas = replicas;
        this.engineFactory = engineFactory;
        this.applicants = new CrossShardApplicantLookup(this, keys);
    }

    /** Blocks until each existing shard has started or failed once. Shards added later start automatically. */
    public void start() {
        main.onChange(() -> changed.set(true));
        refresh();
        additional.values().forEach(ShardSupervisor::awaitFirstAttempt);
        scheduler.scheduleWithFixedDelay(this::poll, 0, POLL_INTERVAL.toMillis(), TimeUnit.MILLISECONDS);
    }

    private void poll() {
        try {
            if (changed.getAndSet(false)) {
                refresh();
            }
        } catch (RuntimeException e) { // the main shard logs its own failures
            changed.set(true);
            LOG.debug("Cannot read the shard list; retrying", e);
        }
    }

    /** Reloads the shard list and starts new shards. */
    JurisdictionMap refresh() {
        JurisdictionMap current = replicas.main().read(JurisdictionMap::read);
        current.byShard().forEach(this::startShard);
        return current;
    }

    private synchronized void startShard(String name, List<String> jurisdictions) {
        if (!scheduler.isShutdown() && !additional.containsKey(name)) {
            additional.put(
                    name, new ShardSupervisor(name, jurisdictions, main.ledger().sideLedgers(), engineFactory));
        }
    }

    @Override
    public List<Shard> all() {
        Shard first = new Shard(MAIN, List.of(), Optional.of(main), Optional.empty());
        return Stream.concat(Stream.of(first), additional.values().stream().map(ShardSupervisor::status))
                .toList();
    }

    /** Calls {@link Engine#catchUp} in parallel, so a shard without a leader does not use up the others' timeout. */
    public boolean catchUp(Duration timeout) {
        try (ExecutorService executor = Executors.newVirtualThreadPerTaskExecutor()) {
            List<CompletableFuture<Boolean>> caughtUp = engines().stream()
                    .skip(1)
                    .map(shard -> CompletableFuture.supplyAsync(() -> shard.catchUp(timeout), executor)
                            .exceptionally(failed -> false))
                    .toList();
            return main.catchUp(timeout) && caughtUp.stream().allMatch(CompletableFuture::join);
        }
    }

    @Override
    public Engine engine(String name) {
        return find(name).orElseThrow(() -> new EngineException.NotFound("shard", name));
    }

    private Optional<Engine> find(String name) {
        if (name.equals(MAIN)) {
            return Optional.of(main);
        }
        if (!additional.containsKey(name)) {
            refresh();
        }
        return Optional.ofNullable(additional.get(name)).map(shard -> shard.awaitEngine(START_TIMEOUT));
    }

    /** Returns the engine of a shard that another node referred to and that this node may not know yet. */
    Engine awaitEngine(String name) {
        main.catchUp(CATCH_UP_TIMEOUT);
        return find(name).orElseThrow(() -> new EngineException.NotCurrent(null));
    }

    @Override
    public String shardOf(String caseNumber) {
        return ShardIdScheme.shardOfCase(caseNumber);
    }

    /** Falls back to the main shard for an unknown shard, which then reports the case as not found. */
    Engine engineForCase(String caseNumber) {
        return find(shardOf(caseNumber)).orElse(main);
    }

    /** @param id a task or definition id */
    Engine engineForId(String id) {
        return engine(additional.keySet().stream()
                .filter(name -> ShardIdScheme.isGeneratedBy(name, id))
                .findFirst()
                .orElse(MAIN));
    }

    /** Returns the first running shard whose database satisfies the condition. */
    Optional<Engine> findMatching(Predicate<Connection> condition) {
        return findAllMatching(condition).findFirst();
    }

    Stream<Engine> findAllMatching(Predicate<Connection> condition) {
        return replicas.all().stream()
                .filter(replica -> replica.read(condition::test))
                .map(replica -> engine(replica.name()));
    }

    public Engine main() {
        return main;
    }

    public LocalShardReplicas replicas() {
        return replicas;
    }

    public CrossShardApplicantLookup applicants() {
        return applicants;
    }

    boolean isSingleShard() {
        return additional.isEmpty();
    }

    @Override
    public void add(Actor administrator, String name, Set<String> jurisdictions) {
        replicas.main().coordinator().addShard(administrator, name, jurisdictions);
        changed.set(true);
        poll();
    }

    /** Stops the additional shards in parallel. */
    @Override
    public void close() {
        synchronized (this) {
            scheduler.shutdown();
        }
        additional.values().forEach(ShardSupervisor::stop);
        additional.values().forEach(ShardSupervisor::awaitStopped);
        scheduler.close();
    }
}
