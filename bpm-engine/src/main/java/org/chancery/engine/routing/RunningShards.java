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
import org.chancery.engine.Actor;
import org.chancery.engine.Availability;
import org.chancery.engine.Engine;
import org.chancery.engine.EngineException;
import org.chancery.engine.Shards;
import org.chancery.engine.shard.Jurisdictions;
import org.chancery.engine.shard.ShardCopies;
import org.chancery.engine.shard.ShardMarks;
import org.chancery.ledger.Ledger;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs an engine for each shard registered in the main shard. A shard that fails to start does not affect the others.
 */
public final class RunningShards implements Shards, AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(RunningShards.class);
    private static final Duration PACE = Duration.ofMillis(500);

    /** Maximum wait for a newly added shard, which needs an election, a database and an engine. */
    private static final Duration STARTING = Duration.ofSeconds(20);

    private static final Duration CATCHING_UP = Duration.ofSeconds(2);

    private final Engine main;
    private final ShardCopies copies;
    private final BiFunction<String, Ledger, Engine> starting;
    private final Map<String, ShardStart> further = new ConcurrentSkipListMap<>();
    private final AtomicBoolean changed = new AtomicBoolean();
    private final ScheduledExecutorService watch = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().daemon().name("shards").factory());

    /** @param starting starts a shard's engine on its ledger */
    public RunningShards(Engine main, ShardCopies copies, BiFunction<String, Ledger, Engine> starting) {
        this.main = main;
        this.copies = copies;
        this.starting = starting;
    }

    /** Blocks until each existing shard has started or failed once. Shards added later start automatically. */
    public void start() {
        main.onChange(() -> changed.set(true));
        follow();
        further.values().forEach(ShardStart::awaitAttempt);
        watch.scheduleWithFixedDelay(this::look, 0, PACE.toMillis(), TimeUnit.MILLISECONDS);
    }

    private void look() {
        try {
            if (changed.getAndSet(false)) {
                follow();
            }
        } catch (RuntimeException e) { // the main shard logs its own failures
            changed.set(true);
            LOG.debug("Cannot read the shard list; retrying", e);
        }
    }

    /** Reloads the shard list and starts new shards. */
    Jurisdictions follow() {
        Jurisdictions now = copies.main().read(Jurisdictions::read);
        now.byShard().forEach(this::begin);
        return now;
    }

    private synchronized void begin(String name, List<String> jurisdictions) {
        if (!watch.isShutdown() && !further.containsKey(name)) {
            further.put(name, new ShardStart(name, jurisdictions, main.ledger().sides(), starting));
        }
    }

    @Override
    public List<Shard> all() {
        Shard first = new Shard(MAIN, List.of(), Optional.of(main), Optional.empty());
        return Stream.concat(Stream.of(first), further.values().stream().map(ShardStart::now))
                .toList();
    }

    /** Returns the main engine, followed by the running engines whose database is available. */
    public List<Engine> engines() {
        return all().stream()
                .flatMap(shard -> shard.engine().stream())
                .filter(engine -> engine == main || engine.availability() != Availability.NO_DATABASE)
                .toList();
    }

    /** Calls {@link Engine#catchUp} in parallel, so a shard without a leader does not use up the others' timeout. */
    public boolean catchUp(Duration atMost) {
        try (ExecutorService others = Executors.newVirtualThreadPerTaskExecutor()) {
            List<CompletableFuture<Boolean>> abreast = engines().stream()
                    .skip(1)
                    .map(shard -> CompletableFuture.supplyAsync(() -> shard.catchUp(atMost), others)
                            .exceptionally(failed -> false))
                    .toList();
            return main.catchUp(atMost) && abreast.stream().allMatch(CompletableFuture::join);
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
        if (!further.containsKey(name)) {
            follow();
        }
        return Optional.ofNullable(further.get(name)).map(shard -> shard.await(STARTING));
    }

    /** Returns the engine of a shard that another node referred to and that this node may not know yet. */
    Engine named(String name) {
        main.catchUp(CATCHING_UP);
        return find(name).orElseThrow(() -> new EngineException.NotCurrent(null));
    }

    @Override
    public String of(String caseNumber) {
        return ShardMarks.ofCase(caseNumber);
    }

    /** Falls back to the main shard for an unknown shard, which then reports the case as not found. */
    Engine ofCase(String caseNumber) {
        return find(of(caseNumber)).orElse(main);
    }

    /** @param id a task or definition id */
    Engine ofId(String id) {
        return engine(further.keySet().stream()
                .filter(name -> ShardMarks.drew(name, id))
                .findFirst()
                .orElse(MAIN));
    }

    /** Returns the first running shard whose database satisfies the condition. */
    Optional<Engine> whose(Predicate<Connection> rows) {
        return allWhose(rows).findFirst();
    }

    Stream<Engine> allWhose(Predicate<Connection> rows) {
        return copies.all().stream().filter(copy -> copy.read(rows::test)).map(copy -> engine(copy.name()));
    }

    Engine main() {
        return main;
    }

    ShardCopies copies() {
        return copies;
    }

    boolean isOne() {
        return further.isEmpty();
    }

    @Override
    public void add(Actor administrator, String name, Set<String> jurisdictions) {
        copies.main().registry().addShard(administrator, name, jurisdictions);
        changed.set(true);
        look();
    }

    /** Stops the additional shards in parallel. */
    @Override
    public void close() {
        synchronized (this) {
            watch.shutdown();
        }
        further.values().forEach(ShardStart::stop);
        further.values().forEach(ShardStart::awaitStopped);
        watch.close();
    }
}
