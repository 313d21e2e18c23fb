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
import org.chancery.engine.Cases;
import org.chancery.engine.Engine;
import org.chancery.engine.EngineConfig;
import org.chancery.engine.EngineNode;
import org.chancery.engine.Tasks;
import org.chancery.engine.casework.Casework;
import org.chancery.engine.gate.EngineSettings;
import org.chancery.engine.gate.GateSteps;
import org.chancery.engine.replay.NodeDatabase;
import org.chancery.engine.replay.SchemaScripts;
import org.chancery.ledger.Ledger;
import org.chancery.ledger.PersonKeys;
import org.chancery.processes.est.EstChecks;
import org.chancery.processes.est.EstService;
import org.chancery.rules.LegalClock;
import org.operaton.bpm.engine.impl.cfg.ProcessEngineConfigurationImpl;

/** One way to run the same services: with the commit gate, or directly on a database. All other code is the same. */
public record Variant(String name, Cases cases, Tasks tasks, Runnable stop) implements AutoCloseable {

    /** The system property with a run's start time, so that its processes agree on the time. */
    public static final String BEGUN = "chancery.bench.begun";

    /**
     * The system property that enables the job executor. Comparisons leave it off, since an {@link #bare} engine starts
     * none.
     */
    public static final String JOBS = "chancery.bench.jobs";

    /** Starts on a Monday morning in 2026, because the holiday calendar must cover the date. */
    private static final Clock CLOCK = Clock.offset(
            Clock.systemUTC(),
            Duration.between(
                    Instant.parse(System.getProperty(BEGUN, Instant.now().toString())),
                    Instant.parse("2026-11-23T01:00:00Z")));

    /** The same pool size as a node. */
    private static final int CONNECTIONS = 24;

    static Variant gated(Path folder, Ledger ledger, PersonKeys keys, GateSteps steps) {
        Engine engine = EngineNode.start(config(new EngineConfig.Database.H2(folder)), ledger, keys, steps);
        return new Variant("gated, three voters, H2", engine.cases(), engine.tasks(), engine::close);
    }

    /** Creates a gated variant with a conformance checker for each witness. */
    static Variant gated(String name, Path folder, Ledger ledger, PersonKeys keys) {
        Engine engine = engine(folder, ledger, keys);
        ledger.witnesses().judge(engine::judge);
        return new Variant(name, engine.cases(), engine.tasks(), engine::close);
    }

    /** Starts an engine with its services on this ledger, without witnesses. */
    static Engine engine(Path folder, Ledger ledger, PersonKeys keys) {
        return EngineNode.start(config(new EngineConfig.Database.H2(folder)), ledger, keys, GateSteps.NONE);
    }

    /** @param unused would serve reads of the audit trail and conformance findings, which the workload never makes */
    public static Variant bare(String name, EngineConfig.Database where, Ledger unused, PersonKeys keys)
            throws SQLException {
        TimeZone.setDefault(TimeZone.getTimeZone("UTC"));
        EngineConfig config = config(where);
        HikariDataSource database = open(where);
        try (Connection connection = database.getConnection()) {
            new SchemaScripts().create(connection);
            connection.commit();
        }
        Casework casework = new Casework(config, keys);
        ProcessEngineConfigurationImpl settings =
                EngineSettings.configure(name, database, CLOCK, List.of(casework.plugin()), Map.of(), Optional.empty());
        settings.buildProcessEngine();
        Casework.Faces faces =
                casework.open(settings, unused, leaf -> Optional.empty(), of -> Optional.empty(), Optional::empty);
        faces.deployServices().run();
        return new Variant(name, faces.desks().cases(), faces.desks().tasks(), () -> {
            settings.getProcessEngine().close();
            database.close();
        });
    }

    /**
     * Opens a pool with durable commits. A node's PostgreSQL sessions skip the disk wait because the ledger is the log,
     * but there is no ledger here.
     */
    private static HikariDataSource open(EngineConfig.Database where) {
        if (!(where instanceof EngineConfig.Database.Postgres postgres)) {
            return NodeDatabase.open(where);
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
                List.of(EstService.bundle(china)),
                EstChecks.all(CLOCK::instant, china),
                Boolean.getBoolean(JOBS));
    }

    @Override
    public void close() {
        stop.run();
    }
}
