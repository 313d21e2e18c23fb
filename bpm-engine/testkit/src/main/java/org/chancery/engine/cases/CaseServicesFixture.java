package org.chancery.engine.cases;

import com.zaxxer.hikari.HikariDataSource;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Clock;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.Actor.Role;
import org.chancery.engine.api.bundle.FieldValidator;
import org.chancery.engine.api.bundle.ServiceBundle;
import org.chancery.engine.api.bundle.ServiceTaskHandler;
import org.chancery.engine.api.cases.CaseService;
import org.chancery.engine.api.erasure.ErasureService;
import org.chancery.engine.api.model.ModelService;
import org.chancery.engine.api.node.EngineConfig;
import org.chancery.engine.api.task.UserTaskService;
import org.chancery.engine.api.workbench.ReleaseService;
import org.chancery.engine.archive.HistoryQueryExecutor;
import org.chancery.engine.fixtures.InMemoryLedger;
import org.chancery.engine.fixtures.InMemorySubjectKeyStore;
import org.chancery.engine.gate.CommitFailpoints;
import org.chancery.engine.gate.CommitGate;
import org.chancery.engine.gate.GatedDataSource;
import org.chancery.engine.node.EngineBootstrap;
import org.chancery.engine.operaton.ProcessEngineConfigurer;
import org.chancery.engine.recovery.GatedEngineFixture;
import org.chancery.engine.recovery.GenesisInitializer;
import org.chancery.engine.recovery.SchemaInstaller;
import org.operaton.bpm.engine.ProcessEngine;
import org.operaton.bpm.engine.impl.cfg.StandaloneProcessEngineConfiguration;

/** All case services on an in-memory ledger, without recovery or integrity checks. */
public final class CaseServicesFixture implements AutoCloseable {

    public static final Actor FOUNDER = person("p-founder", "public", Role.APPLICANT);
    public static final Actor OTHER_APPLICANT = person("p-stranger", "public", Role.APPLICANT);
    public static final Actor AMR_LI = person("p-li", "amr", Role.CLERK, "amr");
    public static final Actor AMR_WANG = person("p-wang", "amr", Role.CLERK, "amr");
    public static final Actor TAX_ZHAO = person("p-zhao", "tax", Role.CLERK, "tax");
    public static final Actor AUDITOR = person("p-auditor", "audit", Role.AUDITOR);
    public static final Actor ADMIN = person("p-admin", "it", Role.ADMINISTRATOR);
    public static final Actor OFFICER = person("p-officer", "privacy", Role.DATA_OFFICER);
    public static final Actor SECOND_OFFICER = person("p-officer-2", "privacy", Role.DATA_OFFICER);
    public static final Actor ANALYST = person("p-analyst", "it", Role.ANALYST);

    private final HikariDataSource database = GatedEngineFixture.newDatabase();
    private final CommitGate gate;
    private final HistoryQueryExecutor history;
    public final InMemorySubjectKeyStore keys = new InMemorySubjectKeyStore();
    public final StandaloneProcessEngineConfiguration configuration;
    public final ProcessEngine engine;
    public final EngineBootstrap.Components services;

    public CaseServicesFixture(
            Map<String, byte[]> resources,
            Map<String, ServiceTaskHandler> handlers,
            Map<String, FieldValidator> checks) {
        EngineConfig config = new EngineConfig(
                "engine-1",
                new EngineConfig.Database.H2(Path.of("unused")),
                Clock.systemUTC(),
                List.of(new ServiceBundle("demo", resources, handlers)),
                checks,
                false);
        EngineBootstrap bootstrap = new EngineBootstrap(config, keys);
        InMemoryLedger ledger = new InMemoryLedger();
        try {
            gate = new GenesisInitializer(new SchemaInstaller())
                    .prepare("engine-1", database, ledger, config.clock(), CommitFailpoints.NONE, 0);
        } catch (SQLException | InterruptedException e) {
            throw new IllegalStateException(e);
        }
        gate.open(ledger.writableTerm().orElseThrow());
        configuration = ProcessEngineConfigurer.configure(
                "services-" + UUID.randomUUID(),
                new GatedDataSource(database, gate),
                config.clock(),
                List.of(bootstrap.plugin()),
                Map.of(),
                Optional.of(gate));
        engine = configuration.buildProcessEngine();
        history = new HistoryQueryExecutor(configuration, gate, ledger, Optional.empty());
        services =
                bootstrap.open(configuration, ledger, gate::readPrivatePart, name -> Optional.empty(), Optional::empty);
        services.deployServices().run();
    }

    public ModelService models() {
        return services.services().models();
    }

    public ReleaseService releases() {
        return services.services().service(ReleaseService.class);
    }

    public CaseService cases() {
        return services.services().cases();
    }

    public UserTaskService tasks() {
        return services.services().tasks();
    }

    public ErasureService erasures() {
        return services.services().erasures();
    }

    /** Submits the default licence application as the founder. */
    public String submit(String key) {
        return cases().start(FOUNDER, "licence", LicenceModels.application(), key);
    }

    /** Returns the id of the actor's task in the case. */
    public String task(Actor actor, String number) {
        return tasks().inbox(actor).stream()
                .filter(task -> task.caseNumber().equals(number))
                .map(UserTaskService.Task::id)
                .findFirst()
                .orElseThrow();
    }

    /** Returns a connection that bypasses the gate, in autocommit mode. */
    public Connection connection() throws SQLException {
        Connection connection = database.getConnection();
        connection.setAutoCommit(true);
        return connection;
    }

    @Override
    public void close() {
        services.leaderTasks().close();
        history.close();
        engine.close();
        gate.projection().close();
        database.close();
    }

    public static Actor person(String id, String organisation, Role role, String... groups) {
        return new Actor(id, organisation, Set.of(role), Set.of(groups));
    }

    public static Map<String, byte[]> files(String... namesAndContents) {
        Map<String, byte[]> files = new HashMap<>();
        for (int i = 0; i < namesAndContents.length; i += 2) {
            files.put(namesAndContents[i], namesAndContents[i + 1].getBytes(StandardCharsets.UTF_8));
        }
        return files;
    }
}
