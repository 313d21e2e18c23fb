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
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.bundle.ServiceBundle;
import org.chancery.engine.api.cases.CaseService.Field;
import org.chancery.engine.api.document.DocumentService;
import org.chancery.engine.api.node.Engine;
import org.chancery.engine.api.node.EngineConfig;
import org.chancery.engine.fixtures.RetryingClient;
import org.chancery.engine.fixtures.TestEngines;
import org.chancery.engine.node.ShardedEngine;
import org.chancery.ledger.Ledger;
import org.chancery.ledger.LedgerNodeConfig;
import org.chancery.ledger.node.LedgerNode;
import org.chancery.ledger.raft.backup.BackupKeyFixture;
import org.chancery.startup.DataDirectory;
import org.chancery.terminal.CliTerminal;
import org.chancery.terminal.ExitCodes;
import org.chancery.testkit.Suite;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Backs up and restores a running node, with its cases and, if the keys are available, its personal data. */
@Tag(Suite.FAULTS)
class BackupCommandIT {

    private static final Actor FOUNDER = new Actor("p-founder", "public", Set.of(Actor.Role.APPLICANT), Set.of());

    private static final RetryingClient RETRY = new RetryingClient(Duration.ofSeconds(60));

    private static final String BPMN = """
            <definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL"
              xmlns:camunda="http://camunda.org/schema/1.0/bpmn" targetNamespace="t" id="d">
              <process id="permit" name="Permit" isExecutable="true">
                <extensionElements><camunda:properties>
                  <camunda:property name="jurisdiction" value="company"/>
                </camunda:properties></extensionElements>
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

    /** Large enough to be stored in two parts. */
    private static final byte[] LEASE = ("%PDF-1.7 " + "lease ".repeat(200_000)).getBytes(StandardCharsets.US_ASCII);

    @TempDir
    Path temp;

    private record CommandResult(int code, String text) {}

    private CommandResult run(Locale locale, String... arguments) {
        ByteArrayOutputStream output = new ByteArrayOutputStream();
        PrintStream out = new PrintStream(output, true, StandardCharsets.UTF_8);
        Map<String, String> environment = Map.of(
                "CHANCERY_ZONE",
                "Asia/Shanghai",
                "CHANCERY_DATABASE_PASSWORD",
                "secret",
                "CHANCERY_KEYSTORE_SECRET",
                "s",
                "CHANCERY_API_TOKEN",
                "t",
                "CHANCERY_DATABASE_URL",
                "jdbc:postgresql://db/c?password=p",
                "HOME",
                "/root");
        int code = ChanceryCommand.create(new CliTerminal(locale, out, out, environment, Optional::empty))
                .execute(arguments);
        return new CommandResult(code, output.toString(StandardCharsets.UTF_8));
    }

    private static ShardedEngine startEngine(Path data, LedgerNode quorum) {
        Map<String, byte[]> resources = Map.of(
                "permit.bpmn", BPMN.getBytes(StandardCharsets.UTF_8),
                "apply.form", FORM.getBytes(StandardCharsets.UTF_8));
        return ShardedEngine.start(
                TestEngines.config(
                                new EngineConfig.Database.H2(data.resolve("engine/h2")),
                                new ServiceBundle("permit", resources, Map.of()))
                        .withDataDirectory(data.resolve("engine")),
                quorum.ledger(),
                quorum.subjectKeys());
    }

    private static LedgerNode startLedgerNode(Path data) {
        return LedgerNode.start(LedgerNodeConfig.singleMachine("chancery.local/main", data));
    }

    /** Also asserts that the document is readable exactly when the field is, and can otherwise be uploaded again. */
    private Optional<String> readCitizenField(String directory, String number) {
        Path data = temp.resolve(directory);
        try (LedgerNode quorum = startLedgerNode(data);
                Engine engine = startEngine(data, quorum)) {
            assertThat(engine.cases().list(FOUNDER, "", 0, 10)).hasSize(1);
            Optional<String> citizen = engine.cases().view(FOUNDER, number).fields().stream()
                    .filter(field -> field.name().equals("citizen"))
                    .findFirst()
                    .flatMap(Field::value);
            DocumentService documents = engine.documents();
            DocumentService.Document lease =
                    documents.documentSet(FOUNDER, number).documents().getFirst();
            if (citizen.isPresent()) {
                assertThat(documents.content(FOUNDER, number, lease.id()).bytes())
                        .isEqualTo(LEASE);
            } else {
                assertThat(lease.state()).isEqualTo(DocumentService.State.UNREADABLE);
                String again = attach(engine, number);
                assertThat(documents.content(FOUNDER, number, again).bytes()).isEqualTo(LEASE);
                assertThat(documents.documentSet(FOUNDER, number).documents())
                        .map(DocumentService.Document::state)
                        .containsExactly(DocumentService.State.UNREADABLE, DocumentService.State.SHOWN);
            }
            return citizen;
        }
    }

    private static String attach(Engine engine, String number) {
        return RETRY.attach(engine.documents(), FOUNDER, number, LEASE, Set.of());
    }

    @Test
    void nodeIsMadeAgainFromItsBackup() throws Exception {
        Path data = temp.resolve("data");
        String backup = temp.resolve("backup").toString();
        String subjectKeys = temp.resolve("person-keys").toString();
        assertThat(run(
                                Locale.ENGLISH,
                                "backup",
                                backup,
                                "--recipient=" + BackupKeyFixture.in(temp).recipient(),
                                "--data",
                                data.toString())
                        .text())
                .contains("There is no ledger in");
        String number;
        try (DataDirectory directory = DataDirectory.acquire(data);
                LedgerNode quorum = startLedgerNode(directory.path());
                Engine engine = startEngine(data, quorum)) {
            number = RETRY.call(() -> engine.cases()
                    .start(FOUNDER, "permit", Map.of("company", "天山乳业", "citizen", "650102199003074516"), "key"));
            attach(engine, number);
            quorum.ledger().receipt(quorum.ledger().head().size() - 1);
            CommandResult output = run(
                    Locale.ENGLISH,
                    "backup",
                    backup,
                    "--recipient=" + BackupKeyFixture.in(temp).recipient(),
                    "--data",
                    data.toString());
            assertThat(output.code).as(output.text).isZero();
            assertThat(output.text).contains("THE PERSONAL DATA KEYS ARE NOT IN IT");
        }
        assertThat(run(Locale.ENGLISH, "backup", backup, "--data", data.toString())
                        .text())
                .contains("no valid public key");
        // The node is stopped now, so the command starts it for the backup.
        CommandResult output = run(
                Locale.CHINA,
                "backup",
                backup,
                "--recipient=" + BackupKeyFixture.in(temp).recipient(),
                "--data",
                data.toString(),
                "--subject-keys",
                subjectKeys);
        assertThat(output.code).as(output.text).isZero();
        assertThat(output.text).contains("已备份", "个人密钥已写入 " + subjectKeys);

        String whole = temp.resolve("whole").toString();
        output = run(
                Locale.ENGLISH,
                "restore",
                backup,
                "--identity=" + BackupKeyFixture.in(temp).identity(),
                "--data",
                whole,
                "--subject-keys",
                subjectKeys,
                "--checkpoint",
                data + "/voter-1/checkpoint");
        assertThat(output.code).as(output.text).isZero();
        assertThat(output.text)
                .contains("Restored the node", "Nothing is known to be missing", "./chancery run --data " + whole)
                .doesNotContain("CANNOT BE READ");
        assertThat(Files.readString(temp.resolve("whole/settings.env"))).isEqualTo("CHANCERY_ZONE=Asia/Shanghai\n");
        assertThat(readCitizenField("whole", number)).contains("650102199003074516");
        assertThat(run(
                                Locale.ENGLISH,
                                "restore",
                                backup,
                                "--identity=" + BackupKeyFixture.in(temp).identity(),
                                "--data",
                                whole)
                        .text())
                .contains("is not empty");
        assertThat(CommandRun.of("audit", "--data", whole).exit()).isEqualTo(ExitCodes.OK);

        output = run(
                Locale.CHINA,
                "restore",
                backup,
                "--identity=" + BackupKeyFixture.in(temp).identity(),
                "--data",
                temp.resolve("unread").toString());
        assertThat(output.text).contains("之后记录的内容已丢失", "个人信息无法读取");
        assertThat(readCitizenField("unread", number)).isEmpty();
    }

    @Test
    void shardIsRestoredAuditedAndRepairedWithTheMainOne() throws Exception {
        String backup = temp.resolve("backup").toString();
        String subjectKeys = temp.resolve("person-keys").toString();
        String whole = temp.resolve("whole").toString();
        String number = submitInShard(temp.resolve("data"));
        CommandResult made = run(
                Locale.ENGLISH,
                "backup",
                backup,
                "--recipient=" + BackupKeyFixture.in(temp).recipient(),
                "--data",
                temp.resolve("data").toString(),
                "--subject-keys",
                subjectKeys);
        assertThat(made.code).as(made.text).isZero();
        CommandResult restored = run(
                Locale.ENGLISH,
                "restore",
                backup,
                "--identity=" + BackupKeyFixture.in(temp).identity(),
                "--data",
                whole,
                "--subject-keys",
                subjectKeys);
        assertThat(restored.code).as(restored.text).isZero();
        assertThat(readCitizenField("whole", number)).contains("650102199003074516");

        try (Connection connection = DriverManager.getConnection(
                        "jdbc:h2:file:" + whole + "/engine/shards/east/h2/engine;TIME ZONE=UTC", "sa", "");
                Statement statement = connection.createStatement()) {
            assertThat(statement.executeUpdate("update CH_CASE set TITLE_ = 'forged'"))
                    .isOne();
        }
        CommandRun audit = CommandRun.of("audit", "--data", whole);
        assertThat(audit.text())
                .containsSubsequence("Shard main", "agree", "Shard east", "forged", "directory engine/shards/east/h2");
        assertThat(audit.exit()).isEqualTo(ExitCodes.NEGATIVE);
        CommandRun repair = CommandRun.of("repair", "--data", whole, "--reason", "a row was edited in a drill");
        assertThat(repair.text()).containsSubsequence("Shard east", "1 of them were restored");
        assertThat(repair.exit()).isEqualTo(ExitCodes.OK);
        CommandRun conformance = CommandRun.of("audit", "--data", whole, "--conformance");
        assertThat(conformance.text())
                .containsSubsequence("Shard main", "0 cases", "Shard east", "1 conformant so far");
    }

    private static String submitInShard(Path data) throws IOException {
        try (DataDirectory directory = DataDirectory.acquire(data);
                LedgerNode quorum = startLedgerNode(directory.path());
                ShardedEngine engine = startEngine(data, quorum)) {
            RETRY.addShard(engine.shards(), "east", "East");
            String number = RETRY.call(() -> engine.cases()
                    .start(FOUNDER, "permit", Map.of("company", "Eastern", "citizen", "650102199003074516"), "key"));
            attach(engine, number);
            for (Ledger ledger :
                    List.of(quorum.ledger(), engine.shards().engine("east").ledger())) {
                ledger.receipt(ledger.head().size() - 1); // a backup extends only to the latest signed checkpoint
            }
            return number;
        }
    }
}
