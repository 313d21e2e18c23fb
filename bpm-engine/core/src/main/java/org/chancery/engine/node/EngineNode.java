package org.chancery.engine.node;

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
import java.util.function.Function;
import org.chancery.audit.conformance.ConformanceChecker;
import org.chancery.audit.conformance.ConformanceCheckerFactory;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.concurrent.DaemonThreads;
import org.chancery.engine.api.integrity.AuditReport;
import org.chancery.engine.api.integrity.ConformanceReport;
import org.chancery.engine.api.integrity.IntegrityService;
import org.chancery.engine.api.integrity.OfflineAuditResult;
import org.chancery.engine.api.integrity.OfflineRepairResult;
import org.chancery.engine.api.integrity.StateHash;
import org.chancery.engine.api.node.ClusterNodeService;
import org.chancery.engine.api.node.CommitTiming;
import org.chancery.engine.api.node.Engine;
import org.chancery.engine.api.node.EngineAvailability;
import org.chancery.engine.api.node.EngineConfig;
import org.chancery.engine.api.node.EngineServices;
import org.chancery.engine.api.node.NodeWorkload;
import org.chancery.engine.archive.ArchiveScheduler;
import org.chancery.engine.archive.HistoryQueryExecutor;
import org.chancery.engine.cluster.CommandRouter;
import org.chancery.engine.cluster.CommandSigner;
import org.chancery.engine.cluster.LeaderForwarder;
import org.chancery.engine.cluster.PeerModelSource;
import org.chancery.engine.cluster.ReadBarrier;
import org.chancery.engine.cluster.RecordSubmission;
import org.chancery.engine.cluster.RestorationService;
import org.chancery.engine.command.ServiceCall;
import org.chancery.engine.command.ServiceRegistry;
import org.chancery.engine.conformance.BpmnConformanceChecker;
import org.chancery.engine.conformance.LocalCheckerRegistry;
import org.chancery.engine.deployment.ModelCacheWarmer;
import org.chancery.engine.documents.PrivateValueReader;
import org.chancery.engine.expression.FeelExpression;
import org.chancery.engine.gate.CommitFailpoints;
import org.chancery.engine.gate.CommitGate;
import org.chancery.engine.gate.GatedDataSource;
import org.chancery.engine.gate.LedgerRecordFactory;
import org.chancery.engine.gate.OpenedRecord;
import org.chancery.engine.gate.StartupRetry;
import org.chancery.engine.membership.DefaultClusterNodeService;
import org.chancery.engine.membership.MembershipApprovalService;
import org.chancery.engine.operaton.CommandTransactionRunner;
import org.chancery.engine.operaton.ProcessEngineConfigurer;
import org.chancery.engine.operaton.SharedMappingsEngineConfiguration;
import org.chancery.engine.recovery.DatabaseAuditor;
import org.chancery.engine.recovery.DefaultIntegrityService;
import org.chancery.engine.recovery.EngineCacheInvalidator;
import org.chancery.engine.recovery.GenesisInitializer;
import org.chancery.engine.recovery.NodeDatabase;
import org.chancery.engine.recovery.OfflineConformanceCheck;
import org.chancery.engine.recovery.OfflineDatabaseRepair;
import org.chancery.engine.recovery.PendingFeatureMonitor;
import org.chancery.engine.recovery.RecoveryCoordinator;
import org.chancery.engine.recovery.SchemaInstaller;
import org.chancery.engine.recovery.SnapshotBootstrap;
import org.chancery.engine.recovery.WorkloadQuery;
import org.chancery.engine.shard.ShardContext;
import org.chancery.engine.shard.ShardReplica;
import org.chancery.engine.signing.CommandServiceFinder;
import org.chancery.engine.spi.disclosure.DisclosureGate;
import org.chancery.engine.spi.privacy.EngineSubjectKeyStore;
import org.chancery.engine.spi.privacy.PublicReasonFormat;
import org.chancery.engine.spi.sql.DatabaseOutageClassifier;
import org.chancery.engine.spi.sql.TransactionRunner;
import org.chancery.ledger.ClusterMessaging;
import org.chancery.ledger.Ledger;
import org.chancery.ledger.SubjectKeyStore;
import org.operaton.bpm.engine.ProcessEngine;
import org.operaton.bpm.engine.impl.cfg.ProcessEngineConfigurationImpl;

/**
 * Assembles one node's engine: database, commit gate, recovery, process engine and services. This is the only class in
 * the module that depends on all of them.
 */
public final class EngineNode implements Engine {

    private static final long TIMEOUT_MILLIS = 30_000;
    private static final Duration MEMBER_CATCH_UP = Duration.ofSeconds(5);

    private final HikariDataSource database;
    private final CommitGate gate;
    private final CommandSigner signer;
    private final RecoveryCoordinator recovery;
    private final Ledger ledger;
    private final MonitoredJobExecutor jobs = new MonitoredJobExecutor();
    private final InstantSource clock;
    private final SubjectKeyStore keys;
    private final ShardContext shard;
    private final ProcessEngine engine;
    private final EngineBootstrap.Components components;
    private final EngineServices services;
    private final Optional<ReadBarrier> readBarrier;
    private final DefaultIntegrityService integrity;
    private final HistoryQueryExecutor history;
    private final ArchiveScheduler archiving;
    private final StartupDeployer deployer;
    private final LocalCheckerRegistry checkers = new LocalCheckerRegistry();

    private EngineNode(
            EngineConfig config, Ledger ledger, SubjectKeyStore keys, CommitFailpoints failpoints, ShardContext shard) {
        this.shard = shard;
        this.ledger = ledger;
        this.clock = config.clock();
        this.keys = keys;
        ledger.messaging().ifPresent(members -> members.setSupportedFormat(LedgerRecordFactory.VERSION));
        NodeDatabase.Prepared ready = NodeDatabase.prepare(
                config.database(),
                opened -> new GenesisInitializer(new SchemaInstaller(), config.recordKey(), shard.initialVersions())
                        .prepare(config.nodeId(), opened, ledger, config.clock(), failpoints, TIMEOUT_MILLIS));
        database = ready.database();
        gate = ready.gate();
        signer = new CommandSigner(ledger);
        gate.records().setSigner(signer);
        recovery = new RecoveryCoordinator(gate, ledger, database);
        Runnable cleanup = () -> {};
        try {
            config.stateDirectory().ifPresent(directory -> gate.projection().start(directory.resolve("cases.sqlite")));
            SnapshotBootstrap.run(config, ledger, database, gate);
            PendingFeatureMonitor.requireSupported(database);
            recovery.start();
            recovery.awaitServing(TIMEOUT_MILLIS);
            boolean newFeatures = shard.isMain() && PendingFeatureMonitor.start(ledger, gate, database);
            EngineBootstrap bootstrap = new EngineBootstrap(config, new EngineSubjectKeyStore(keys), shard);
            StartupRetry retry = new StartupRetry(gate, TIMEOUT_MILLIS);
            ProcessEngineConfigurationImpl settings = retry.get(() -> buildProcessEngine(config, bootstrap));
            engine = settings.getProcessEngine();
            cleanup = engine::close;
            history = new HistoryQueryExecutor(
                    settings,
                    gate,
                    ledger,
                    config.stateDirectory().map(directory -> directory.resolve("history-cache")));
            components =
                    bootstrap.open(settings, ledger, gate::readPrivatePart, checkers::result, this::latestStateHash);
            cleanup = this::closeEngine;
            EngineCacheInvalidator caches = new EngineCacheInvalidator(settings);
            services = ledger.messaging()
                    .map(members -> joinCluster(members, new CommandTransactionRunner(settings), caches))
                    .orElseGet(components::services);
            readBarrier = ledger.messaging()
                    .map(members -> new ReadBarrier(
                            members, gate::isOpen, () -> ledger.head().size(), recovery::awaitApplied));
            ledger.messaging()
                    .ifPresent(members ->
                            PeerModelSource.serve(members, models()::findByHash, gate.appliedLeaves()::watermark));
            shard.replicas().add(createReplica(new CommandTransactionRunner(settings)));
            gate.onRejection(caches::invalidateAll);
            gate.onCommit(shard.replicas().commits()::add);
            gate.onCacheInvalidation(components.models()::clearCache);
            deployer = new StartupDeployer(() -> retry.get(() -> {
                components.deployServices().run();
                return true;
            }));
            boolean standby = isStandby(recovery.availability());
            if (!config.backgroundDeployment() || newFeatures) { // a single node enables them before anyone asks
                awaitDeployment();
            }
            recovery.attach(new LeaderLifecycle(
                    gate,
                    caches,
                    deployer,
                    components.leaderTasks(),
                    config.runJobs() ? Optional.of(settings.getJobExecutor()) : Optional.empty(),
                    config.timers().jobPolling()));
            if (standby) {
                ModelCacheWarmer.warmUp(settings, components.models());
            }
            components.prefetcher().start();
            integrity = new DefaultIntegrityService(
                    config,
                    ledger,
                    database,
                    gate,
                    recovery,
                    service(RestorationService.class),
                    components.leaderTasks()::trigger);
            archiving = new ArchiveScheduler(config, settings, gate, history, integrity);
            NodeDatabase.setWaitForSpace(database, true);
        } catch (RuntimeException e) {
            shard.replicas().remove(shard.name());
            recovery.transferLeadership();
            recovery.close();
            try {
                cleanup.run();
            } catch (RuntimeException suppressed) {
                e.addSuppressed(suppressed);
            }
            gate.projection().close();
            NodeDatabase.close(database);
            throw e;
        }
    }

    /**
     * Starts a node. Brings the database up to the ledger head, rebuilding it if missing or damaged, opens the commit
     * gate and deploys new or changed services. Sets the JVM's default time zone to UTC.
     *
     * @throws EngineException.NoQuorum if no leader is found within 30 seconds
     * @throws org.chancery.engine.recovery.LedgerDivergenceException if the database does not match the ledger
     */
    public static Engine start(EngineConfig config, Ledger ledger, SubjectKeyStore keys) {
        return start(config, ledger, keys, CommitFailpoints.NONE);
    }

    /** Starts a node that reports each commit stage to the given failpoints. For fault injection tests. */
    public static Engine start(EngineConfig config, Ledger ledger, SubjectKeyStore keys, CommitFailpoints failpoints) {
        return start(config, ledger, keys, failpoints, ShardContext.standalone(config.clock()));
    }

    /** Begins the slow parts of {@link #start} that touch no data, in the background. Optional. */
    public static void preload(boolean postgres) {
        DaemonThreads.named("preload-mappings")
                .start(() -> SharedMappingsEngineConfiguration.preload(postgres ? "postgres" : "h2"));
        DaemonThreads.named("preload-schema").start(() -> {
            new SchemaInstaller().expectedFingerprint();
            FeelExpression.parse("if size > 1 and name != null then string length(name) else 0"); // loads the grammar
        });
    }

    static EngineNode start(
            EngineConfig config, Ledger ledger, SubjectKeyStore keys, CommitFailpoints failpoints, ShardContext shard) {
        TimeZone.setDefault(TimeZone.getTimeZone("UTC"));
        return new EngineNode(config, ledger, keys, failpoints, shard);
    }

    /**
     * Compares a stopped node's database with the ledger without changing either.
     *
     * @throws org.chancery.engine.recovery.LedgerDivergenceException if the ledger itself cannot be replayed
     * @throws org.chancery.ledger.LedgerException if the ledger or the subject keys cannot be read
     */
    public static OfflineAuditResult auditStopped(EngineConfig.Database database, Ledger ledger, SubjectKeyStore keys) {
        return new DatabaseAuditor(ledger, keys).auditOffline(database);
    }

    /**
     * Restores rows in a stopped node's database. The repair is recorded in the ledger at the next start.
     *
     * @param reason stored permanently in the ledger as plaintext
     */
    public static OfflineRepairResult repairStopped(EngineConfig config, Ledger ledger, String reason) {
        return new OfflineDatabaseRepair(config, ledger).run(PublicReasonFormat.validate(reason));
    }

    /**
     * Checks every case in a ledger for conformance, using its public records. Starts no engine and writes nothing.
     *
     * @param locale language of the findings: Chinese, otherwise English
     * @param clock the local clock; nothing is reported overdue until it is also due by this clock
     */
    public static ConformanceReport checkConformance(Ledger ledger, Locale locale, InstantSource clock) {
        return new OfflineConformanceCheck(ledger, locale, clock).report(Optional.empty());
    }

    /** Like {@link #checkConformance}, but as an entitled witness: it also recomputes steps from withheld and personal values. */
    public static ConformanceReport checkPremises(
            Ledger ledger, SubjectKeyStore keys, Locale locale, InstantSource clock) {
        return new OfflineConformanceCheck(ledger, locale, clock)
                .report(Optional.of(new PrivateValueReader(keys)::read));
    }

    /** Creates a conformance checker for a witness that runs without an engine. */
    public static ConformanceChecker newConformanceChecker(ConformanceCheckerFactory.ModelSource models) {
        return new BpmnConformanceChecker(models::findByHash);
    }

    void awaitDeployment() {
        if (!isStandby(recovery.availability())) {
            deployer.deployOnce();
        }
    }

    private ProcessEngineConfigurationImpl buildProcessEngine(EngineConfig config, EngineBootstrap bootstrap) {
        ProcessEngineConfigurationImpl settings = ProcessEngineConfigurer.configure(
                config.nodeId() + "-" + UUID.randomUUID(),
                new GatedDataSource(database, gate),
                config.clock(),
                List.of(bootstrap.plugin()),
                Map.of(),
                Optional.of(gate));
        settings.setJobExecutor(jobs);
        settings.buildProcessEngine();
        return settings;
    }

    /** Returns services that answer queries locally and forward commands to the leader. */
    private EngineServices joinCluster(
            ClusterMessaging members, TransactionRunner transactions, EngineCacheInvalidator caches) {
        gate.setSubmitter(new RecordSubmission(ledger, gate, database, caches::onReplayed));
        CommandServiceFinder finder = new CommandServiceFinder(transactions);
        CommandRouter router = new CommandRouter(ledger, finder::findService, finder::findDepartment);
        ServiceRegistry registry = components.registry();
        EngineServices forwarding = registry.proxies(new LeaderForwarder(
                registry, components.local(), ledger, members, gate::isWritable, new ReplayProgress(), signer, router));
        signer.serve(members, gate.schema(), this::findMismatch);
        registry.register(
                ClusterNodeService.class,
                new DefaultClusterNodeService(forwarding.service(MembershipApprovalService.class), members));
        return forwarding;
    }

    /** Looks again after catching up, because the leader may have used what this node has not applied yet. */
    private Optional<String> findMismatch(UUID commandId, ServiceCall command, OpenedRecord record) {
        CommandSigner.RecordMatcher matcher = components.recordMatcher();
        return matcher.findMismatch(commandId, command, record)
                .flatMap(mismatch -> catchUp(MEMBER_CATCH_UP)
                        ? matcher.findMismatch(commandId, command, record)
                        : Optional.of(mismatch));
    }

    private ShardReplica createReplica(TransactionRunner transactions) {
        return new ShardReplica(
                shard.name(),
                transactions,
                components.models(),
                ledger,
                new EngineSubjectKeyStore(keys),
                gate::readPrivatePart,
                gate.appliedLeaves()::watermark,
                services);
    }

    /** Returns whether the node only serves reads, so start-up writes must wait until the gate opens. */
    private static boolean isStandby(EngineAvailability availability) {
        return availability == EngineAvailability.STANDBY || availability == EngineAvailability.DISK_FULL;
    }

    private Optional<StateHash> latestStateHash() {
        return Optional.ofNullable(integrity)
                .flatMap(DefaultIntegrityService::latestSnapshot); // background tasks may start before the field is set
    }

    @Override
    public <T> T service(Class<T> type) {
        return services.service(type);
    }

    @Override
    public <T> void register(Class<T> type, Function<Engine, T> factory) {
        registry().register(type, factory.apply(this));
    }

    public DisclosureGate disclosures() {
        return shard.disclosures();
    }

    ServiceRegistry registry() {
        return components.registry();
    }

    @Override
    public AuditReport audit(Actor actor) {
        if (!actor.hasRole(Actor.Role.AUDITOR) && !actor.hasRole(Actor.Role.ADMINISTRATOR)) {
            throw new EngineException.NotPermitted("audit.auditors-only", Map.of());
        }
        try {
            return new DatabaseAuditor(ledger, keys).audit(database, gate.appliedLeaves());
        } catch (SQLException e) {
            throw DatabaseOutageClassifier.classify(e)
                    .orElseGet(() -> new EngineException.Failed(String.valueOf(e.getMessage()), e));
        }
    }

    @Override
    public IntegrityService integrity() {
        return integrity;
    }

    @Override
    public Ledger ledger() {
        return ledger;
    }

    @Override
    public ConformanceChecker newConformanceChecker() {
        BpmnConformanceChecker checker = new BpmnConformanceChecker(this::findModel, clock);
        checker.setAdditionalCheck(
                (leaf, record) -> components.personalData().check(leaf, record, new ReplayProgress()::await));
        return checkers.register(checker);
    }

    /** Finds a model, waiting for replay if needed, because a standby's database can lag behind its ledger. */
    private Optional<byte[]> findModel(String sha256) {
        return models().findByHash(sha256).or(() -> {
            if (ledger.messaging().isEmpty()) {
                return Optional.empty();
            }
            new ReplayProgress().await(ledger.head().size());
            return models().findByHash(sha256);
        });
    }

    private final class ReplayProgress implements LeaderForwarder.Replay {
        @Override
        public boolean catchUp() {
            return EngineNode.this.catchUp(MEMBER_CATCH_UP);
        }

        @Override
        public boolean hasDiverged() {
            return recovery.divergence().isPresent();
        }

        @Override
        public boolean await(long size) {
            try {
                return recovery.awaitApplied(size, TIMEOUT_MILLIS);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                return false;
            }
        }
    }

    @Override
    public EngineAvailability availability() {
        return recovery.availability();
    }

    @Override
    public boolean catchUp(Duration timeout) {
        return readBarrier.map(barrier -> barrier.await(timeout)).orElse(true);
    }

    @Override
    public AutoCloseable onChange(Runnable listener) {
        return gate.onChange(listener);
    }

    @Override
    public long replayLag() {
        return Math.max(0, ledger.head().size() - gate.appliedLeaves().watermark());
    }

    @Override
    public Duration longestRunningJob() {
        return jobs.longestRunningJob();
    }

    @Override
    public NodeWorkload workload() {
        return WorkloadQuery.count(clock.instant(), database);
    }

    @Override
    public void onCommit(Consumer<CommitTiming> listener) {
        gate.onCommit(listener);
    }

    /** Registers a listener that is called when database rows are found to have been wrong. */
    void onCacheInvalidation(Runnable listener) {
        gate.onCacheInvalidation(listener);
    }

    /** Waits briefly until no transaction is open, so that a simulated clock does not jump in the middle of one. */
    public void awaitIdle() {
        NodeDatabase.awaitReturned(database);
    }

    /** Runs the leader's periodic background tasks now and waits for them. For tests that control the clock. */
    public void runBackgroundTasks() {
        components.leaderTasks().runAndWait();
        archiving.runOnce();
    }

    /** Publishes the totals that are due without waiting for the next day. For the demo and tests, on the leader. */
    public void publishTotals() {
        components.totals().publish(clock.instant());
    }

    /** Returns the process engine, for the REST endpoint. Its transactions also pass through the commit gate. */
    public ProcessEngine processEngine() {
        return engine;
    }

    @Override
    public void close() {
        NodeDatabase.setWaitForSpace(database, false);
        integrity.close();
        recovery.transferLeadership();
        recovery.close(); // close first, or it could start jobs on a closed engine
        archiving.close();
        history.close();
        shard.replicas().remove(shard.name());
        closeEngine();
        gate.projection().close();
        NodeDatabase.close(database);
    }

    private void closeEngine() {
        components.leaderTasks().close();
        components.prefetcher().close();
        components.stopActions().forEach(Runnable::run);
        engine.close();
    }
}
