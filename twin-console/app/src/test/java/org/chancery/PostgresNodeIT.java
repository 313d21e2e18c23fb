package org.chancery;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.chancery.cli.CommandRun;
import org.chancery.console.RegistrationCaseFixture;
import org.chancery.console.account.AccountStore;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.node.Engine;
import org.chancery.engine.api.node.EngineConfig;
import org.chancery.engine.fixtures.DatabaseFixture;
import org.chancery.engine.fixtures.RetryingClient;
import org.chancery.terminal.ExitCodes;
import org.chancery.testkit.Requires;
import org.chancery.testkit.Suite;
import org.chancery.testkit.Tool;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.SpringApplication;
import org.springframework.context.ConfigurableApplicationContext;

/** Runs the application and its commands with PostgreSQL settings, as an operator supplies them. */
@Requires(Tool.POSTGRESQL)
@Tag(Suite.POSTGRES)
class PostgresNodeIT {

    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final String COMPANY = "乌鲁木齐云杉软件有限公司";
    private static final String EXPECTED_DIFFERENCE =
            "column TITLE_\n    in the ledger    " + COMPANY + "\n    in the database  假公司\n";

    private final EngineConfig.Database.Postgres database = DatabaseFixture.empty();

    @TempDir
    private Path data;

    @TempDir
    private Path secrets;

    @Test
    void rowThatWasChangedManuallyIsCountedNamedAndRestored() throws Exception {
        Files.writeString(secrets.resolve("password"), "which this server does not ask for\n");
        try (ConfigurableApplicationContext node = start()) {
            submitApplication(node);
            assertThat(metricsAfterIntegrityCheck(node)).contains("chancery_differing_rows 0.0");
            retitle("假公司");
            assertThat(metricsAfterIntegrityCheck(node)).contains("chancery_differing_rows 1.0");
        }
        assertThat(data.resolve("engine/h2")).doesNotExist();

        CommandRun found = audit();
        assertThat(found.text()).contains("1 differences", "  CH_CASE, key ", EXPECTED_DIFFERENCE);
        assertThat(found.exit()).isEqualTo(ExitCodes.NEGATIVE);

        CommandRun repair = CommandRun.of(
                withSettings("--set=", "repair", "--data", data.toString(), "--reason", "a row was edited in a drill"));
        assertThat(repair.text()).contains(EXPECTED_DIFFERENCE, "1 of them were restored");
        assertThat(repair.exit()).isEqualTo(ExitCodes.OK);

        CommandRun clean = audit();
        assertThat(clean.text()).contains("Database and ledger agree.");
        assertThat(clean.exit()).isEqualTo(ExitCodes.OK);
    }

    private ConfigurableApplicationContext start() {
        String[] arguments =
                withSettings("--", "--server.port=0", "--spring.profiles.active=demo", "--chancery.data=" + data);
        return SpringApplication.run(Application.class, arguments);
    }

    private static void submitApplication(ConfigurableApplicationContext node) throws InterruptedException {
        Engine engine = node.getBean(Engine.class);
        Actor founder = node.getBean(AccountStore.class)
                .findByUsername("founder")
                .orElseThrow()
                .actor();
        new RetryingClient(TIMEOUT)
                .call(() ->
                        engine.cases().start(founder, "est", RegistrationCaseFixture.application(COMPANY), COMPANY));
        awaitIdle(engine);
    }

    /** A step interrupted by shutdown may be in the ledger only, and the audit would report the database as behind. */
    private static void awaitIdle(Engine engine) throws InterruptedException {
        long end = System.nanoTime() + TIMEOUT.toNanos();
        while (engine.workload().dueJobs() > 0 || engine.replayLag() > 0) {
            assertThat(System.nanoTime()).as("time until the case waits").isLessThan(end);
            Thread.sleep(50);
        }
    }

    private void retitle(String title) throws SQLException {
        try (Connection connection = DatabaseFixture.connect(database);
                Statement statement = connection.createStatement()) {
            assertThat(statement.executeUpdate("update CH_CASE set TITLE_ = '" + title + "'"))
                    .isOne();
        }
    }

    private static List<String> metricsAfterIntegrityCheck(ConfigurableApplicationContext node) {
        node.getBean(Engine.class).integrity().check(TIMEOUT);
        return node.getBean(PrometheusMeterRegistry.class)
                .scrape()
                .lines()
                .filter(line -> line.startsWith("chancery_"))
                .toList();
    }

    private CommandRun audit() {
        return CommandRun.of(withSettings("--set=", "audit", "--data", data.toString()));
    }

    private String[] withSettings(String prefix, String... arguments) {
        return Stream.concat(
                        Stream.of(arguments),
                        Stream.of(
                                prefix + "chancery.database.kind=postgres",
                                prefix + "chancery.database.url=" + database.url(),
                                prefix + "chancery.database.user=" + database.user(),
                                prefix + "chancery.database.password-file=" + secrets.resolve("password")))
                .toArray(String[]::new);
    }
}
