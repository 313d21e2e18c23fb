package org.chancery.engine;

import com.zaxxer.hikari.HikariDataSource;
import java.sql.SQLException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TimeZone;
import java.util.UUID;
import java.util.function.Consumer;
import org.chancery.engine.casefile.EngineKeys;
import org.chancery.engine.casefile.Transactions;
import org.chancery.engine.casework.Casework;
import org.chancery.engine.casework.Deploying;
import org.chancery.engine.casework.PublicGround;
import org.chancery.engine.casework.WhileOpen;
import org.chancery.engine.cluster.Abreast;
import org.chancery.engine.cluster.Clustered;
import org.chancery.engine.cluster.Desks;
import org.chancery.engine.cluster.ModelLine;
import org.chancery.engine.conformance.LedgerJudge;
import org.chancery.engine.conformance.Opinions;
import org.chancery.engine.gate.DatabaseAway;
import org.chancery.engine.gate.EngineSettings;
import org.chancery.engine.gate.Gate;
import org.chancery.engine.gate.GateRetry;
import org.chancery.engine.gate.GateSteps;
import org.chancery.engine.gate.GatedDataSource;
import org.chancery.engine.gate.PrivatePart;
import org.chancery.engine.gate.Records;
import org.chancery.engine.model.Rehearsal;
import org.chancery.engine.replay.AuditRun;
import org.chancery.engine.replay.ConformanceRun;
import org.chancery.engine.replay.DatabaseRepair;
import org.chancery.engine.replay.EngineCaches;
import org.chancery.engine.replay.Genesis;
import org.chancery.engine.replay.HeadStart;
import org.chancery.engine.replay.IntegrityDesk;
import org.chancery.engine.replay.Keeper;
import org.chancery.engine.replay.NodeDatabase;
import org.chancery.engine.replay.SchemaScripts;
import org.chancery.engine.replay.WorkCount;
import org.chancery.engine.shard.OwnShard;
import org.chancery.engine.shard.ShardCopy;
import org.chancery.ledger.Judge;
import org.chancery.ledger.Judges;
import org.chancery.ledger.Leaf;
import org.chancery.ledger.Ledger;
import org.chancery.ledger.PersonKeys;
import org.operaton.bpm.engine.ProcessEngine;
import org.operaton.bpm.engine.impl.cfg.ProcessEngineConfigurationImpl;

/**
 * Assembles one node's engine: database, commit gate, recovery, process engine and services. This is the only class in
 * the module that depends on all of them.
 */
public final class EngineNode implements Engine {

    private static final long PATIENCE_MILLIS = 30_000;

    private final HikariDataSource database;
    private final Gate gate;
    private final Keeper keeper;
    private final Ledger ledger;
    private final InstantSource clock;
    private final PersonKeys keys;
    private final OwnShard shard;
    private final ProcessEngine engine;
    private final Casework.Faces faces;
    private final Desks desks;
    private final Optional<Abreast> abreast;
    private final IntegrityDesk integrity;
    private final Opinions opinions = new Opinions();

    private EngineNode(EngineConfig config, Ledger ledger, PersonKeys keys, GateSteps steps, OwnShard shard) {
        this.shard = shard;
        this.ledger = ledger;
        this.clock = config.clock();
        this.keys = keys;
        ledger.members().ifPresent(members -> members.reads(Records.VERSION));
        NodeDatabase.Ready ready = NodeDatabase.prepare(
                config.database(),
                opened -> new Genesis(new SchemaScripts(), config.recordKey(), shard.firstVersion())
                        .prepare(config.nodeId(), opened, ledger, config.clock(), steps, PATIENCE_MILLIS));
        database = ready.database();
        gate = ready.gate();
        keeper = new Keeper(gate, ledger, database);
        Runnable closing = () -> {};
        try {
            HeadStart.take(config, ledger, database, gate);
            keeper.start();
            keeper.awaitServing(PATIENCE_MILLIS);
            Casework casework = new Casework(config, new EngineKeys(keys), shard);
            GateRetry retry = new GateRetry(gate, PATIENCE_MILLIS);
            ProcessEngineConfigurationImpl settings = retry.get(() -> build(config, casework));
            engine = settings.getProcessEngine();
            closing = engine::close;
            faces = casework.open(settings, ledger, this::open, opinions::of, this::reached);
            closing = this::closeEngine;
            desks = ledger.members()
                    .map(members -> Clustered.join(faces.desks(), ledger, members, gate::isOpen, new Replayed(keeper)))
                    .orElseGet(faces::desks);
            abreast = ledger.members()
                    .map(members -> new Abreast(
                            members, gate::isOpen, () -> ledger.head().size(), keeper::awaitHeld));
            ledger.members().ifPresent(members -> ModelLine.answer(members, models()::byHash, gate.held()::below));
            shard.copies().add(copy(new Transactions(settings)));
            EngineCaches caches = new EngineCaches(settings);
            gate.onRefusal(caches::drop);
            gate.onForget(faces.models()::forget);
            Deploying deploying = new Deploying(() -> retry.get(() -> {
                faces.deployServices().run();
                return true;
            }));
            boolean standby = standsBy(keeper.availability());
            if (!standby) {
                deploying.once();
            }
            keeper.attach(new WhileOpen(
                    caches,
                    deploying,
                    faces.rounds(),
                    config.runJobs() ? Optional.of(settings.getJobExecutor()) : Optional.empty(),
                    config.timers().jobPolling()));
            if (standby) {
                Rehearsal.of(settings, faces.models());
            }
            faces.readAhead().begin();
            integrity = IntegrityDesk.open(
                    config, ledger, database, gate, keeper, desks.restorations(), faces.rounds()::soon);
        } catch (RuntimeException e) {
            shard.copies().remove(shard.name());
            keeper.giveLead();
            keeper.close();
            try {
                closing.run();
            } catch (RuntimeException also) {
                e.addSuppressed(also);
            }
            NodeDatabase.close(database);
            throw e;
        }
    }

    /**
     * Starts a node. Brings the database up to the ledger head, rebuilding it if missing or damaged, opens the commit
     * gate and deploys new or changed services. Sets the JVM's default time zone to UTC.
     *
     * @throws EngineException.NoQuorum if no leader is found within 30 seconds
     * @throws org.chancery.engine.replay.Divergence if the database does not match the ledger
     */
    public static Engine start(EngineConfig config, Ledger ledger, PersonKeys keys) {
        return start(config, ledger, keys, GateSteps.NONE);
    }

    /** Starts a node that reports each commit stage to the given failpoints. For fault injection tests. */
    public static Engine start(EngineConfig config, Ledger ledger, PersonKeys keys, GateSteps steps) {
        return start(config, ledger, keys, steps, OwnShard.alone(config.clock()));
    }

    static Engine start(EngineConfig config, Ledger ledger, PersonKeys keys, GateSteps steps, OwnShard shard) {
        TimeZone.setDefault(TimeZone.getTimeZone("UTC"));
        return new EngineNode(config, ledger, keys, steps, shard);
    }

    /**
     * Compares a stopped node's database with the ledger without changing either.
     *
     * @throws org.chancery.engine.replay.Divergence if the ledger itself cannot be replayed
     * @throws org.chancery.ledger.LedgerException if the ledger or the subject keys cannot be read
     */
    public static StoppedAudit auditStopped(EngineConfig.Database database, Ledger ledger, PersonKeys keys) {
        return new AuditRun(ledger, keys).ofStopped(database);
    }

    /**
     * Restores rows in a stopped node's database. The repair is recorded in the ledger at the next start.
     *
     * @param ground stored permanently in the ledger as plaintext
     */
    public static StoppedRepair repairStopped(EngineConfig config, Ledger ledger, String ground) {
        return new DatabaseRepair(config, ledger).make(PublicGround.inForm(ground));
    }

    /**
     * Checks every case in a ledger for conformance, using its public records. Starts no engine and writes nothing.
     *
     * @param locale language of the findings: Chinese, otherwise English
     * @param clock the local clock; nothing is reported overdue until it is also due by this clock
     */
    public static ConformanceReport conformance(Ledger ledger, Locale locale, InstantSource clock) {
        return new ConformanceRun(ledger, locale, clock).report();
    }

    /** Creates a conformance checker for a witness that runs without an engine. */
    public static Judge judge(Judges.Models models) {
        return new LedgerJudge(models::byHash);
    }

    private ProcessEngineConfigurationImpl build(EngineConfig config, Casework casework) {
        ProcessEngineConfigurationImpl settings = EngineSettings.configure(
                config.nodeId() + "-" + UUID.randomUUID(),
                new GatedDataSource(database, gate),
                config.clock(),
                List.of(casework.plugin()),
                Map.of(),
                Optional.of(gate));
        settings.buildProcessEngine();
        return settings;
    }

    private ShardCopy copy(Transactions transactions) {
        return new ShardCopy(
                shard.name(), transactions, faces.models(), ledger, this::open, gate.held()::below, desks.registry());
    }

    /** Returns whether the node only serves reads, so start-up writes must wait until the gate opens. */
    private static boolean standsBy(Availability now) {
        return now == Availability.STANDBY || now == Availability.DISK_FULL;
    }

    private Optional<StateHash> reached() {
        return Optional.ofNullable(integrity).flatMap(IntegrityDesk::reached); // background tasks may start before the field is set
    }

    private Optional<PrivatePart> open(Leaf leaf) {
        return leaf.privatePart().length == 0
                ? Optional.empty()
                : Optional.of(PrivatePart.decode(ledger.cipher().open(leaf.id(), leaf.privatePart()), gate.schema()));
    }

    @Override
    public Models models() {
        return desks.models();
    }

    @Override
    public Cases cases() {
        return desks.cases();
    }

    @Override
    public Tasks tasks() {
        return desks.tasks();
    }

    @Override
    public Workplace workplace() {
        return desks.workplace();
    }

    @Override
    public ControlRoom controlRoom() {
        return desks.controlRoom();
    }

    @Override
    public Workbench workbench() {
        return desks.workbench();
    }

    @Override
    public Seals seals() {
        return desks.seals();
    }

    @Override
    public Erasures erasures() {
        return desks.erasures();
    }

    @Override
    public Nodes nodes() {
        return desks.nodes();
    }

    @Override
    public Ledgers ledgers() {
        return desks.ledgers();
    }

    @Override
    public AuditReport audit(Actor actor) {
        if (!actor.is(Actor.Role.AUDITOR) && !actor.is(Actor.Role.ADMINISTRATOR)) {
            throw new EngineException.NotPermitted("audit.auditors-only", Map.of());
        }
        try {
            return new AuditRun(ledger, keys).of(database, gate.held());
        } catch (SQLException e) {
            throw DatabaseAway.reason(e).orElseGet(() -> new EngineException.Failed(String.valueOf(e.getMessage()), e));
        }
    }

    @Override
    public Integrity integrity() {
        return integrity;
    }

    @Override
    public Ledger ledger() {
        return ledger;
    }

    @Override
    public Judge judge() {
        return opinions.heard(new LedgerJudge(this::model, clock));
    }

    /** Finds a model, waiting for replay if needed, because a standby's database can lag behind its ledger. */
    private Optional<byte[]> model(String sha256) {
        return models().byHash(sha256).or(() -> {
            if (ledger.members().isEmpty()) {
                return Optional.empty();
            }
            new Replayed(keeper).await(ledger.head().size());
            return models().byHash(sha256);
        });
    }

    private record Replayed(Keeper keeper) implements Clustered.Replay {
        @Override
        public boolean hasDiverged() {
            return keeper.divergence().isPresent();
        }

        @Override
        public boolean await(long size) {
            try {
                return keeper.awaitHeld(size, PATIENCE_MILLIS);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                return false;
            }
        }
    }

    @Override
    public Availability availability() {
        return keeper.availability();
    }

    @Override
    public boolean catchUp(Duration atMost) {
        return abreast.map(others -> others.await(atMost)).orElse(true);
    }

    @Override
    public AutoCloseable onChange(Runnable listener) {
        return gate.onChange(listener);
    }

    @Override
    public long replayLag() {
        return Math.max(0, ledger.head().size() - gate.held().below());
    }

    @Override
    public Workload workload() {
        return WorkCount.at(clock.instant(), database);
    }

    @Override
    public void onCommit(Consumer<CommitTime> listener) {
        gate.onCommit(listener);
    }

    /** Registers a listener that is called when database rows are found to have been wrong. */
    void onForget(Runnable memory) {
        gate.onForget(memory);
    }

    /** Runs the leader's periodic background tasks now and waits for them. For tests that control the clock. */
    public void runBackgroundTasks() {
        faces.rounds().runAndWait();
    }

    /** Returns the process engine, for the REST endpoint. Its transactions also pass through the commit gate. */
    public ProcessEngine processEngine() {
        return engine;
    }

    @Override
    public void close() {
        integrity.close();
        keeper.giveLead();
        keeper.close(); // close first, or it could start jobs on a closed engine
        shard.copies().remove(shard.name());
        closeEngine();
        NodeDatabase.close(database);
    }

    private void closeEngine() {
        faces.rounds().close();
        faces.readAhead().close();
        engine.close();
    }
}
