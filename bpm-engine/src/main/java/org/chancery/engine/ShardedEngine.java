package org.chancery.engine;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import org.chancery.engine.gate.GateSteps;
import org.chancery.engine.routing.Applicants;
import org.chancery.engine.routing.RoutedCases;
import org.chancery.engine.routing.RoutedDeadlines;
import org.chancery.engine.routing.RoutedDispatch;
import org.chancery.engine.routing.RoutedDuties;
import org.chancery.engine.routing.RoutedErasures;
import org.chancery.engine.routing.RoutedInboxes;
import org.chancery.engine.routing.RoutedInsights;
import org.chancery.engine.routing.RoutedLogins;
import org.chancery.engine.routing.RoutedModels;
import org.chancery.engine.routing.RoutedNotices;
import org.chancery.engine.routing.RoutedOperations;
import org.chancery.engine.routing.RoutedPapers;
import org.chancery.engine.routing.RoutedRatings;
import org.chancery.engine.routing.RoutedSeals;
import org.chancery.engine.routing.RoutedStatistics;
import org.chancery.engine.routing.RoutedTasks;
import org.chancery.engine.routing.RunningShards;
import org.chancery.engine.shard.OwnShard;
import org.chancery.engine.shard.ShardCopies;
import org.chancery.engine.shard.ShardKeys;
import org.chancery.ledger.Judge;
import org.chancery.ledger.Ledger;
import org.chancery.ledger.PersonKeys;

/**
 * Combines the engines of all {@linkplain Shards shards} on a node. Cases, tasks, certifications, erasures and models
 * span all shards. Lists omit any shard that is not running on this node, as reported by {@link Shards#all}.
 *
 * <p>Methods that concern a single ledger or database apply to the main shard: {@link #ledger}, {@link #integrity},
 * {@link #audit}, {@link #availability}, {@link #judge} and {@link Cases#latestStatus}. Use {@link Shards#engine} for
 * the others.
 */
public final class ShardedEngine implements Engine {

    private final Engine main;
    private final RunningShards shards;
    private final Applicants applicants;
    private final List<Runnable> changes = new CopyOnWriteArrayList<>();
    private final List<Consumer<CommitTime>> commits = new CopyOnWriteArrayList<>();

    private ShardedEngine(EngineConfig config, Ledger ledger, PersonKeys keys, GateSteps steps) {
        ShardCopies copies = new ShardCopies();
        main = heard(EngineNode.start(config, ledger, keys, steps, new OwnShard(Shards.MAIN, copies, config.clock())));
        shards = new RunningShards(main, copies, (name, own) -> {
            OwnShard shard = new OwnShard(name, copies, config.clock());
            return judged(heard(EngineNode.start(config.ofShard(name), own, keysOf(name, keys), steps, shard)));
        });
        applicants = new Applicants(shards, keys);
    }

    /**
     * Starts the main shard like {@link EngineNode#start}, then starts the other shards and gives their witnesses
     * conformance checkers. A shard that fails to start is retried while the others run.
     *
     * @param ledger the main ledger
     */
    public static ShardedEngine start(EngineConfig config, Ledger ledger, PersonKeys keys) {
        return start(config, ledger, keys, GateSteps.NONE);
    }

    /** Starts an engine that reports every shard's commit stages to the failpoints. For fault injection tests. */
    public static ShardedEngine start(EngineConfig config, Ledger ledger, PersonKeys keys, GateSteps steps) {
        ShardedEngine engine = new ShardedEngine(config, ledger, keys, steps);
        try {
            engine.shards.start();
            return engine;
        } catch (RuntimeException e) {
            engine.close();
            throw e;
        }
    }

    /** Returns one shard's view of the shared subject key store. */
    public static PersonKeys keysOf(String shard, PersonKeys all) {
        return ShardKeys.of(shard, all);
    }

    private Engine heard(Engine shard) {
        shard.onChange(() -> changes.forEach(Runnable::run));
        shard.onCommit(time -> commits.forEach(listener -> listener.accept(time)));
        return shard;
    }

    private static Engine judged(Engine shard) {
        try {
            shard.ledger().witnesses().judge(shard::judge);
            return shard;
        } catch (RuntimeException e) {
            shard.close();
            throw e;
        }
    }

    public Shards shards() {
        return shards;
    }

    /** Returns whether the person was erased from every case, so they should not be named anywhere else. */
    public boolean isErased(String personId) {
        return applicants.isErased(personId);
    }

    @Override
    public Models models() {
        return new RoutedModels(shards);
    }

    @Override
    public Cases cases() {
        return new RoutedCases(shards, applicants);
    }

    @Override
    public Tasks tasks() {
        return new RoutedTasks(shards);
    }

    @Override
    public Workplace workplace() {
        return new Workplace(
                new RoutedInboxes(shards),
                new RoutedPapers(shards),
                new RoutedDeadlines(shards),
                new RoutedDuties(shards),
                new RoutedOperations(shards),
                new RoutedStatistics(shards),
                new RoutedNotices(shards),
                new RoutedRatings(shards),
                new RoutedLogins(shards, applicants));
    }

    /** City services belong to the main shard; only the city case service queries every shard. */
    @Override
    public ControlRoom controlRoom() {
        ControlRoom one = main.controlRoom();
        return new ControlRoom(
                one.devices(), one.alerts(), new RoutedDispatch(one.dispatch(), shards), one.households());
    }

    @Override
    public Workbench workbench() {
        Workbench one = main.workbench();
        return new Workbench(
                one.drafts(),
                one.checks(),
                one.comparisons(),
                one.scenarios(),
                one.backtests(),
                one.enactments(),
                new RoutedInsights(shards));
    }

    @Override
    public Seals seals() {
        return new RoutedSeals(shards);
    }

    @Override
    public Erasures erasures() {
        return new RoutedErasures(shards, applicants);
    }

    @Override
    public Nodes nodes() {
        return main.nodes();
    }

    @Override
    public Ledgers ledgers() {
        return main.ledgers();
    }

    @Override
    public AuditReport audit(Actor actor) {
        return main.audit(actor);
    }

    @Override
    public Integrity integrity() {
        return main.integrity();
    }

    @Override
    public Ledger ledger() {
        return main.ledger();
    }

    @Override
    public Judge judge() {
        return main.judge();
    }

    @Override
    public Availability availability() {
        return main.availability();
    }

    @Override
    public long replayLag() {
        return shards.engines().stream().mapToLong(Engine::replayLag).sum();
    }

    @Override
    public Workload workload() {
        return shards.engines().stream()
                .map(Engine::workload)
                .reduce(Workload::plus)
                .orElseThrow();
    }

    @Override
    public boolean catchUp(Duration atMost) {
        return shards.catchUp(atMost);
    }

    @Override
    public AutoCloseable onChange(Runnable listener) {
        changes.add(listener);
        return () -> changes.remove(listener);
    }

    @Override
    public void onCommit(Consumer<CommitTime> listener) {
        commits.add(listener);
    }

    @Override
    public void close() {
        try (main) {
            shards.close();
        }
    }
}
