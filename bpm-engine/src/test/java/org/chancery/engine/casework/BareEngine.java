package org.chancery.engine.casework;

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
import org.chancery.engine.Cases;
import org.chancery.engine.Enactments;
import org.chancery.engine.EngineConfig;
import org.chancery.engine.Erasures;
import org.chancery.engine.FieldCheck;
import org.chancery.engine.Models;
import org.chancery.engine.ServiceBundle;
import org.chancery.engine.Tasks;
import org.chancery.engine.Work;
import org.chancery.engine.gate.SharedMappings;
import org.chancery.engine.replay.SchemaScripts;
import org.chancery.engine.trial.InMemoryLedger;
import org.chancery.engine.trial.KeysInMemory;
import org.chancery.engine.trial.TrialDatabase;
import org.operaton.bpm.engine.ProcessEngine;
import org.operaton.bpm.engine.ProcessEngineConfiguration;
import org.operaton.bpm.engine.impl.cfg.StandaloneProcessEngineConfiguration;
import org.operaton.bpm.engine.impl.persistence.StrongUuidGenerator;

/** All case services on a plain in-memory Operaton engine, without the commit gate. */
public final class BareEngine implements AutoCloseable {

    public static final Actor FOUNDER = person("p-founder", "public", Role.APPLICANT);
    public static final Actor STRANGER = person("p-stranger", "public", Role.APPLICANT);
    public static final Actor AMR_LI = person("p-li", "amr", Role.CLERK, "amr");
    public static final Actor AMR_WANG = person("p-wang", "amr", Role.CLERK, "amr");
    public static final Actor TAX_ZHAO = person("p-zhao", "tax", Role.CLERK, "tax");
    public static final Actor AUDITOR = person("p-auditor", "audit", Role.AUDITOR);
    public static final Actor ADMIN = person("p-admin", "it", Role.ADMINISTRATOR);
    public static final Actor OFFICER = person("p-officer", "privacy", Role.DATA_OFFICER);
    public static final Actor SECOND_OFFICER = person("p-officer-2", "privacy", Role.DATA_OFFICER);
    public static final Actor ANALYST = person("p-analyst", "it", Role.ANALYST);

    private final Optional<EngineConfig.Database.Postgres> server =
            TrialDatabase.POSTGRES ? Optional.of(TrialDatabase.withSchema()) : Optional.empty();
    private final String url = server.map(EngineConfig.Database.Postgres::url)
            .orElseGet(() -> "jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1;LOCK_TIMEOUT=60000");
    private final String user = server.map(EngineConfig.Database.Postgres::user).orElse("sa");
    public final KeysInMemory keys = new KeysInMemory();
    public final StandaloneProcessEngineConfiguration configuration;
    public final ProcessEngine engine;
    public final Casework.Faces faces;

    public BareEngine(Map<String, byte[]> resources, Map<String, Work> works, Map<String, FieldCheck> checks) {
        EngineConfig config = new EngineConfig(
                "engine-1",
                new EngineConfig.Database.H2(Path.of("unused")),
                Clock.systemUTC(),
                List.of(new ServiceBundle("demo", resources, works)),
                checks,
                false);
        Casework casework = new Casework(config, keys);
        configuration = new SharedMappings();
        configuration.setProcessEngineName("workbench-" + UUID.randomUUID());
        configuration.setJdbcUrl(url);
        configuration.setJdbcUsername(user);
        server.ifPresent(postgres -> configuration.setJdbcDriver("org.postgresql.Driver"));
        configuration.setDatabaseSchemaUpdate(ProcessEngineConfiguration.DB_SCHEMA_UPDATE_FALSE);
        configuration.setHistory(ProcessEngineConfiguration.HISTORY_FULL);
        configuration.setIdGenerator(new StrongUuidGenerator());
        configuration.setJobExecutorActivate(false);
        configuration.setMetricsEnabled(false);
        configuration.getProcessEnginePlugins().add(casework.plugin());
        if (server.isEmpty()) {
            createSchema();
        }
        engine = configuration.buildProcessEngine();
        faces = casework.open(
                configuration,
                new InMemoryLedger(),
                leaf -> Optional.empty(),
                name -> Optional.empty(),
                Optional::empty);
        faces.deployServices().run();
    }

    public Models models() {
        return faces.desks().models();
    }

    public Enactments enactments() {
        return faces.desks().workbench().enactments();
    }

    public Cases cases() {
        return faces.desks().cases();
    }

    public Tasks tasks() {
        return faces.desks().tasks();
    }

    public Erasures erasures() {
        return faces.desks().erasures();
    }

    /** Submits the default licence application as the founder. */
    String file(String key) {
        return cases().start(FOUNDER, "licence", Licence.application(), key);
    }

    /** Returns the id of the actor's task in the case. */
    String task(Actor actor, String number) {
        return tasks().inbox(actor).stream()
                .filter(task -> task.caseNumber().equals(number))
                .map(Tasks.Task::id)
                .findFirst()
                .orElseThrow();
    }

    private void createSchema() {
        try (Connection connection = connection()) {
            connection.setAutoCommit(false);
            new SchemaScripts().create(connection);
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
    }

    public Connection connection() throws SQLException {
        return DriverManager.getConnection(url, user, "");
    }

    @Override
    public void close() {
        faces.rounds().close();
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
