package org.chancery.engine.cases;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Clock;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.chancery.engine.Actor;
import org.chancery.engine.Actor.Role;
import org.chancery.engine.CaseService;
import org.chancery.engine.EngineConfig;
import org.chancery.engine.ErasureService;
import org.chancery.engine.FieldValidator;
import org.chancery.engine.ModelService;
import org.chancery.engine.ReleaseService;
import org.chancery.engine.ServiceBundle;
import org.chancery.engine.ServiceTaskHandler;
import org.chancery.engine.UserTaskService;
import org.chancery.engine.fixtures.DatabaseFixture;
import org.chancery.engine.fixtures.InMemoryLedger;
import org.chancery.engine.fixtures.InMemorySubjectKeyStore;
import org.chancery.engine.gate.SharedMappingsEngineConfiguration;
import org.chancery.engine.node.EngineBootstrap;
import org.chancery.engine.recovery.SchemaInstaller;
import org.operaton.bpm.engine.ProcessEngine;
import org.operaton.bpm.engine.ProcessEngineConfiguration;
import org.operaton.bpm.engine.impl.cfg.StandaloneProcessEngineConfiguration;
import org.operaton.bpm.engine.impl.persistence.StrongUuidGenerator;

/** All case services on a plain in-memory Operaton engine, without the commit gate. */
public final class UngatedEngineFixture implements AutoCloseable {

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

    private final Optional<EngineConfig.Database.Postgres> server =
            DatabaseFixture.POSTGRES ? Optional.of(DatabaseFixture.withSchema()) : Optional.empty();
    private final String url = server.map(EngineConfig.Database.Postgres::url)
            .orElseGet(() -> "jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1;LOCK_TIMEOUT=60000");
    private final String user = server.map(EngineConfig.Database.Postgres::user).orElse("sa");
    public final InMemorySubjectKeyStore keys = new InMemorySubjectKeyStore();
    public final StandaloneProcessEngineConfiguration configuration;
    public final ProcessEngine engine;
    public final EngineBootstrap.Components services;

    public UngatedEngineFixture(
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
        configuration = new SharedMappingsEngineConfiguration();
        configuration.setProcessEngineName("workbench-" + UUID.randomUUID());
        configuration.setJdbcUrl(url);
        configuration.setJdbcUsername(user);
        server.ifPresent(postgres -> configuration.setJdbcDriver("org.postgresql.Driver"));
        configuration.setDatabaseSchemaUpdate(ProcessEngineConfiguration.DB_SCHEMA_UPDATE_FALSE);
        configuration.setHistory(ProcessEngineConfiguration.HISTORY_FULL);
        configuration.setIdGenerator(new StrongUuidGenerator());
        configuration.setJobExecutorActivate(false);
        configuration.setMetricsEnabled(false);
        configuration.getProcessEnginePlugins().add(bootstrap.plugin());
        if (server.isEmpty()) {
            createSchema();
        }
        engine = configuration.buildProcessEngine();
        services = bootstrap.open(
                configuration,
                new InMemoryLedger(),
                leaf -> Optional.empty(),
                name -> Optional.empty(),
                Optional::empty);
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

    private void createSchema() {
        try (Connection connection = connection()) {
            connection.setAutoCommit(false);
            new SchemaInstaller().create(connection);
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
    }

    public Connection connection() throws SQLException {
        return DriverManager.getConnection(url, user, "");
    }

    @Override
    public void close() {
        services.leaderTasks().close();
        engine.close();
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
