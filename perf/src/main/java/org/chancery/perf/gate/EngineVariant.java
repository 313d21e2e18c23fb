package org.chancery.perf.gate;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TimeZone;
import org.chancery.audit.conformance.ConformanceService;
import org.chancery.engine.CaseService;
import org.chancery.engine.Engine;
import org.chancery.engine.EngineConfig;
import org.chancery.engine.UserTaskService;
import org.chancery.engine.gate.CommitFailpoints;
import org.chancery.engine.gate.ProcessEngineConfigurer;
import org.chancery.engine.node.EngineBootstrap;
import org.chancery.engine.node.EngineNode;
import org.chancery.engine.persistence.TransactionRunner;
import org.chancery.engine.recovery.NodeDatabase;
import org.chancery.engine.recovery.SchemaInstaller;
import org.chancery.engine.shard.ShardContext;
import org.chancery.engine.shard.ShardReplica;
import org.chancery.ledger.Ledger;
import org.chancery.ledger.SubjectKeyStore;
import org.chancery.processes.ShippedPacks;
import org.chancery.processes.StandardFieldChecks;
import org.chancery.rules.LegalClock;
import org.operaton.bpm.engine.impl.cfg.ProcessEngineConfigurationImpl;

/** One way to run the same services: with the commit gate, or directly on a database. All other code is the same. */
public record EngineVariant(String name, CaseService cases, UserTaskService tasks, Runnable stop)
        implements AutoCloseable {

    /** The system property with a run's start time, so that its processes agree on the time. */
    public static final String START_TIME_PROPERTY = "chancery.bench.start-time";

    /**
     * The system property that enables the job executor. Comparisons leave it off, since an {@link #ungated} engine
     * starts none.
     */
    public static final String JOBS_PROPERTY = "chancery.bench.jobs";

    /** Starts on a Monday morning in 2026, because the holiday calendar must cover the date. */
    private static final Clock CLOCK = Clock.offset(
            Clock.systemUTC(),
            Duration.between(
                    Instant.parse(System.getProperty(
                            START_TIME_PROPERTY, Instant.now().toString())),
                    Instant.parse("2026-11-23T01:00:00Z")));

    /** The same pool size as a node. */
    private static final int CONNECTIONS = 24;

    static EngineVariant gated(Path directory, Ledger ledger, SubjectKeyStore keys, CommitFailpoints failpoints) {
        Engine engine = EngineNode.start(config(new EngineConfig.Database.H2(directory)), ledger, keys, failpoints);
        return new EngineVariant("gated, three voters, H2", engine.cases(), engine.tasks(), engine::close);
    }

    /** Creates a gated variant with a conformance checker for each witness. */
    static EngineVariant gated(String name, Path directory, Ledger ledger, SubjectKeyStore keys) {
        Engine engine = startEngine(directory, ledger, keys);
        ConformanceService.of(ledger.witnesses()).startChecking(engine::newConformanceChecker);
        return new EngineVariant(name, engine.cases(), engine.tasks(), engine::close);
    }

    /** Starts an engine with its services on this ledger, without witnesses. */
    static Engine startEngine(Path directory, Ledger ledger, SubjectKeyStore keys) {
        return EngineNode.start(config(new EngineConfig.Database.H2(directory)), ledger, keys, CommitFailpoints.NONE);
    }

    /** @param unused would serve reads of the audit trail and conformance findings, which the workload never makes */
    public static EngineVariant ungated(
            String name, EngineConfig.Database databaseConfig, Ledger unused, SubjectKeyStore keys)
            throws SQLException {
        TimeZone.setDefault(TimeZone.getTimeZone("UTC"));
        EngineConfig config = config(databaseConfig);
        HikariDataSource database = openDataSource(databaseConfig);
        try (Connection connection = database.getConnection()) {
            new SchemaInstaller().create(connection);
            connection.commit();
        }
        ShardContext shard = ShardContext.standalone(CLOCK);
        EngineBootstrap bootstrap = new EngineBootstrap(config, keys, shard);
        ProcessEngineConfigurationImpl settings = ProcessEngineConfigurer.configure(
                name, database, CLOCK, List.of(bootstrap.plugin()), Map.of(), Optional.empty());
        settings.buildProcessEngine();
        EngineBootstrap.Components services =
                bootstrap.open(settings, unused, leaf -> Optional.empty(), of -> Optional.empty(), Optional::empty);
        shard.replicas()
                .add(
                        new ShardReplica( // task templates read their model through it
                                shard.name(),
                                new TransactionRunner(settings),
                                services.models(),
                                unused,
                                keys,
                                leaf -> Optional.empty(),
                                () -> 0,
                                services.services()));
        services.deployServices().run();
        return new EngineVariant(
                name, services.services().cases(), services.services().tasks(), () -> {
                    settings.getProcessEngine().close();
                    database.close();
                });
    }

    /**
     * Opens a pool with durable commits. A node's PostgreSQL sessions skip the disk wait because the ledger is the log,
     * but there is no ledger here.
     */
    private static HikariDataSource openDataSource(EngineConfig.Database databaseConfig) {
        if (!(databaseConfig instanceof EngineConfig.Database.Postgres postgres)) {
            return NodeDatabase.open(databaseConfig);
        }
        HikariConfig config = new HikariConfig();
        config.setJdbcUrl(postgres.url());
        config.setUsername(postgres.user());
        config.setPassword(postgres.password());
        config.setAutoCommit(false);
        config.setMaximumPoolSize(CONNECTIONS);
        return new HikariDataSource(config);
    }

    /** Returns the configuration shared by all engines that run this workload. */
    public static EngineConfig config(EngineConfig.Database database) {
        LegalClock china = LegalClock.china();
        return new EngineConfig(
                "engine-1",
                database,
                CLOCK,
                List.of(ShippedPacks.demoBundle(ShippedPacks.BUSINESS_REGISTRATION, china)),
                StandardFieldChecks.all(CLOCK::instant, china),
                Boolean.getBoolean(JOBS_PROPERTY));
    }

    @Override
    public void close() {
        stop.run();
    }
}
