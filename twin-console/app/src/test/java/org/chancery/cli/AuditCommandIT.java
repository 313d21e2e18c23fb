package org.chancery.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.Arrays;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.bundle.ServiceBundle;
import org.chancery.engine.api.node.Engine;
import org.chancery.engine.api.node.EngineConfig;
import org.chancery.engine.fixtures.RetryingClient;
import org.chancery.engine.fixtures.TestEngines;
import org.chancery.engine.node.EngineNode;
import org.chancery.ledger.LedgerNodeConfig;
import org.chancery.ledger.node.LedgerNode;
import org.chancery.startup.DataDirectory;
import org.chancery.terminal.ExitCodes;
import org.chancery.testkit.Suite;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the audit command on a data directory created by an engine and three voters. The database from the last shutdown
 * is restored before each test; the ledger is shared, since an audit never appends to it.
 */
@Tag(Suite.FAULTS)
class AuditCommandIT {

    private static final Actor FOUNDER = new Actor("p-founder", "public", Set.of(Actor.Role.APPLICANT), Set.of());

    private static final RetryingClient RETRY = new RetryingClient(Duration.ofSeconds(60));

    private static final String BPMN = """
            <definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL"
              xmlns:camunda="http://camunda.org/schema/1.0/bpmn" targetNamespace="t" id="d">
              <process id="permit" name="Permit" isExecutable="true">
                <startEvent id="applied" camunda:formRef="apply" camunda:formRefBinding="deployment"/>
                <sequenceFlow id="f1" sourceRef="applied" targetRef="decide"/>
                <userTask id="decide" name="Decide" camunda:candidateGroups="amr" camunda:formRef="apply"
                  camunda:formRefBinding="deployment"/>
                <sequenceFlow id="f2" sourceRef="decide" targetRef="done"/>
                <endEvent id="done"/>
              </process>
            </definitions>""";

    private static final String FORM = """
            {"id":"apply","components":[{"type":"textfield","key":"company",
              "properties":{"privacy":"public","title":"true"}},{"type":"textfield","key":"citizen"}]}""";

    @TempDir
    private static Path data;

    @TempDir
    private static Path savedDatabases;

    private static long headBefore;
    private static long head;

    @BeforeAll
    static void runNodeTwice() throws Exception {
        assertThat(audit(data).text()).contains("holds no ledger"); // also configures log levels, as any startup does
        headBefore = runAndSubmit("before");
        saveDatabase("older.mv.db");
        head = runAndSubmit("after");
        saveDatabase("newest.mv.db");
    }

    /** @return the size of the log when the node had stopped */
    private static long runAndSubmit(String key) {
        try (LedgerNode quorum = LedgerNode.start(LedgerNodeConfig.singleMachine("chancery.local/main", data))) {
            try (Engine engine = EngineNode.start(
                    TestEngines.config(
                            new EngineConfig.Database.H2(database().getParent()),
                            new ServiceBundle("permit", resources(), Map.of())),
                    quorum.ledger(),
                    quorum.subjectKeys())) {
                // the first request is for keys, which a newly started group may not serve yet
                RETRY.call(() -> engine.cases()
                        .start(FOUNDER, "permit", Map.of("company", "天山乳业", "citizen", "650102199003074516"), key));
            }
            return quorum.ledger().head().size();
        }
    }

    private static Map<String, byte[]> resources() {
        return Map.of(
                "permit.bpmn", BPMN.getBytes(StandardCharsets.UTF_8),
                "apply.form", FORM.getBytes(StandardCharsets.UTF_8));
    }

    private static Path database() {
        return data.resolve("engine/h2/engine.mv.db");
    }

    private static void saveDatabase(String name) throws IOException {
        Files.copy(database(), savedDatabases.resolve(name));
    }

    @BeforeEach
    void restoreLatestDatabase() throws IOException {
        restoreDatabase("newest.mv.db");
    }

    private static void restoreDatabase(String name) throws IOException {
        Files.write(database(), Files.readAllBytes(savedDatabases.resolve(name)));
    }

    private record CommandResult(int exit, String text) {}

    /** Runs the command and asserts that no database file changed. */
    private static CommandResult audit(Path directory, String... options) throws IOException {
        Map<String, byte[]> before = files();
        ByteArrayOutputStream printed = new ByteArrayOutputStream();
        PrintStream out = new PrintStream(printed, true, StandardCharsets.UTF_8);
        int exit = CommandRun.cli(Locale.ENGLISH, out, out)
                .execute(CommandRun.prepend(options, "audit", "--data=" + directory));
        Map<String, byte[]> after = files();
        assertThat(after.keySet()).isEqualTo(before.keySet());
        before.forEach((name, bytes) -> assertThat(Arrays.equals(after.get(name), bytes))
                .as(name + " is unchanged")
                .isTrue());
        return new CommandResult(exit, printed.toString(StandardCharsets.UTF_8));
    }

    private static Map<String, byte[]> files() throws IOException {
        Map<String, byte[]> files = new TreeMap<>();
        try (Stream<Path> all = Files.walk(data)) {
            for (Path file :
                    all.filter(file -> file.startsWith(data.resolve("engine"))).toList()) {
                files.put(file.toString(), Files.isDirectory(file) ? new byte[0] : Files.readAllBytes(file));
            }
        }
        return files;
    }

    private static void edit(String... statements) throws SQLException {
        try (Connection connection = DriverManager.getConnection(
                        "jdbc:h2:file:" + database().resolveSibling("engine") + ";TIME ZONE=UTC", "sa", "");
                Statement statement = connection.createStatement()) {
            for (String sql : statements) {
                assertThat(statement.executeUpdate(sql)).as(sql).isPositive();
            }
        }
    }

    @Test
    void untouchedDatabaseAgrees() throws Exception {
        CommandResult result = audit(data);
        assertThat(result.text()).startsWith(head + " ledger entries").contains("Database and ledger agree.");
        assertThat(result.exit()).isEqualTo(ExitCodes.OK);
    }

    @Test
    void corruptStoreIsReportedThoughTheDatabaseAgrees() throws Exception {
        Path journal = data.resolve("voter-3/store/journal");
        byte[] intact = Files.readAllBytes(journal);
        byte[] corrupt = intact.clone();
        corrupt[intact.length / 2] ^= 1;
        Files.write(journal, corrupt);
        try {
            CommandResult result = audit(data);
            assertThat(result.text())
                    .contains("Database and ledger agree.")
                    .contains("The store of voter-3 is not sound", journal + " at byte ", "move the directory");
            assertThat(result.exit()).isEqualTo(ExitCodes.NEGATIVE);
        } finally {
            Files.write(journal, intact);
        }
        CommandResult result = audit(data);
        assertThat(result.text()).contains("on this node was read: they are sound");
        assertThat(result.exit()).isEqualTo(ExitCodes.OK);
    }

    /** Two applications are submitted and left idle: both are conformant, but neither has a running clock. */
    @Test
    void everyCaseIsCheckedOnItsModel() throws Exception {
        CommandResult result = audit(data, "--conformance");
        assertThat(result.text())
                .contains(head + " ledger entries read; 2 cases, 0 of them ended; 2 conformant so far")
                .contains("Conformant: 100.0 % of all cases", "0 deviations", "0 places", "2 omissions")
                .contains("The case has not ended, and no clock is running for it.");
        assertThat(result.exit()).isEqualTo(ExitCodes.NEGATIVE);
    }

    @Test
    void anEditedRowIsReported() throws Exception {
        edit("update CH_CASE set TITLE_ = '假公司' where TITLE_ = '天山乳业'");
        CommandResult result = audit(data);
        assertThat(result.text())
                .startsWith(head + " ledger entries")
                .contains("  CH_CASE, key ", ", column TITLE_\n    in the ledger    天山乳业\n    in the database  假公司\n")
                .contains("2 differences", "Nothing is lost", "evidence")
                .doesNotContain("agree");
        assertThat(result.exit()).isEqualTo(ExitCodes.NEGATIVE);
    }

    @Test
    void editedRowIsRestoredAndThenAgrees() throws Exception {
        edit("update CH_CASE set TITLE_ = '假公司' where TITLE_ = '天山乳业'");
        ByteArrayOutputStream printed = new ByteArrayOutputStream();
        PrintStream out = new PrintStream(printed, true, StandardCharsets.UTF_8);
        int exit = CommandRun.cli(Locale.ENGLISH, out, out)
                .execute("repair", "--data=" + data, "--reason", "a row was edited in a drill");
        assertThat(printed.toString(StandardCharsets.UTF_8))
                .contains("column TITLE_\n    in the ledger    天山乳业\n    in the database  假公司\n")
                .contains("2 rows differed", "2 of them were restored");
        assertThat(exit).isEqualTo(ExitCodes.OK);
        assertThat(audit(data).exit()).isEqualTo(ExitCodes.OK);
    }

    @Test
    void tamperedSchemaVersionIsReportedAndHidesNoOtherRow() throws Exception {
        edit(
                "update ACT_GE_PROPERTY set VALUE_ = 'forged' where NAME_ = 'schema.version'",
                "delete from ACT_RU_IDENTITYLINK");
        CommandResult result = audit(data);
        assertThat(result.text())
                .contains("  ACT_GE_PROPERTY, key schema.version, column VALUE_\n", "in the database  forged\n")
                .contains("  ACT_RU_IDENTITYLINK, key ", "in the database  (no row)\n");
        assertThat(result.exit()).isEqualTo(ExitCodes.NEGATIVE);
    }

    @Test
    void tamperedModelBytesAreReportedAndNothingIsDeployedInTheirPlace() throws Exception {
        edit("update ACT_GE_BYTEARRAY set BYTES_ = X'3c666f782f3e' where NAME_ = 'permit.bpmn'");
        CommandResult result = audit(data);
        assertThat(result.text())
                .startsWith(head + " ledger entries")
                .contains("1 differences", "  ACT_GE_BYTEARRAY, key ", ", column BYTES_\n")
                .contains("in the database  3c666f782f3e\n");
        assertThat(result.exit()).isEqualTo(ExitCodes.NEGATIVE);
    }

    @Test
    void destroyedDatabaseDoesNotAgree() throws Exception {
        byte[] garbage = new byte[(int) Files.size(database())];
        Arrays.fill(garbage, (byte) 0x5A);
        Files.write(database(), garbage);
        CommandResult result = audit(data);
        assertThat(result.text())
                .contains("The database cannot be read: " + database().getParent())
                .contains("Nothing is lost: all " + head + " entries", "Start the node again")
                .doesNotContain("agree");
        assertThat(result.exit()).isEqualTo(AuditCommand.NO_DATABASE);
    }

    @Test
    void deletedDatabaseDoesNotAgree() throws Exception {
        Files.delete(database());
        CommandResult result = audit(data);
        assertThat(result.text())
                .contains("There is no database: " + database().getParent())
                .contains("Nothing is lost: all " + head + " entries", "Start the node again")
                .doesNotContain("agree");
        assertThat(result.exit()).isEqualTo(AuditCommand.NO_DATABASE);
    }

    @Test
    void databaseThatHasLeavesYetToReplayIsBehindAndNotTamperedWith() throws Exception {
        restoreDatabase("older.mv.db");
        CommandResult result = audit(data);
        assertThat(head).isGreaterThan(headBefore);
        assertThat(result.text())
                .startsWith(head + " ledger entries")
                .contains("behind the ledger by " + (head - headBefore) + " entries", "What the database holds agrees")
                .doesNotContain("differences");
        assertThat(result.exit()).isEqualTo(AuditCommand.BEHIND);
    }

    @Test
    void runningNodeIsReported() throws Exception {
        try (DataDirectory held = DataDirectory.acquire(data)) {
            CommandResult result = audit(held.path());
            assertThat(result.text()).contains("is running", "Stop it first", "audit screen");
            assertThat(result.exit()).isEqualTo(ExitCodes.FAILED);
        }
    }

    @Test
    void directoryWithoutALedgerGetsNone(@TempDir Path empty) throws Exception {
        assertThat(audit(empty).text()).contains("holds no ledger");
        assertThat(audit(empty).exit()).isEqualTo(ExitCodes.FAILED);
        try (Stream<Path> files = Files.list(empty)) {
            assertThat(files).isEmpty();
        }
        assertThat(audit(empty.resolve("none")).exit()).isEqualTo(ExitCodes.FAILED);
    }
}
