package org.chancery;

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
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.chancery.engine.Actor;
import org.chancery.engine.Cases.Field;
import org.chancery.engine.Engine;
import org.chancery.engine.EngineConfig;
import org.chancery.engine.Papers;
import org.chancery.engine.ServiceBundle;
import org.chancery.engine.ShardedEngine;
import org.chancery.engine.trial.Insistence;
import org.chancery.ledger.Ledger;
import org.chancery.ledger.Quorum;
import org.chancery.ledger.QuorumConfig;
import org.chancery.testkit.Suite;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Backs up and restores a running node, with its cases and, if the keys are available, its personal data. */
@Tag(Suite.FAULTS)
class BackupCommandIT {

    private static final Actor FOUNDER = new Actor("p-founder", "public", Set.of(Actor.Role.APPLICANT), Set.of());

    private static final Insistence PATIENT = new Insistence(Duration.ofSeconds(60));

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

    private record Said(int code, String text) {}

    private Said run(Locale locale, String... arguments) {
        ByteArrayOutputStream said = new ByteArrayOutputStream();
        PrintStream out = new PrintStream(said, true, StandardCharsets.UTF_8);
        Map<String, String> environment =
                Map.of("CHANCERY_ZONE", "Asia/Shanghai", "CHANCERY_DATABASE_PASSWORD", "secret", "HOME", "/root");
        int code = new BackupCommand(locale, out, out, environment).run(List.of(arguments));
        return new Said(code, said.toString(StandardCharsets.UTF_8));
    }

    private static ShardedEngine engine(Path data, Quorum quorum) {
        Map<String, byte[]> resources = Map.of(
                "permit.bpmn", BPMN.getBytes(StandardCharsets.UTF_8),
                "apply.form", FORM.getBytes(StandardCharsets.UTF_8));
        return ShardedEngine.start(
                new EngineConfig(
                                "engine-1",
                                new EngineConfig.Database.H2(data.resolve("engine/h2")),
                                Clock.systemUTC(),
                                List.of(new ServiceBundle("permit", resources, Map.of())),
                                Map.of(),
                                false)
                        .keepingIn(data.resolve("engine")),
                quorum.ledger(),
                quorum.personKeys());
    }

    private static Quorum quorum(Path data) {
        return Quorum.start(QuorumConfig.singleMachine("chancery.local/main", data));
    }

    /** Also asserts that the document is readable exactly when the field is, and can otherwise be uploaded again. */
    private Optional<String> citizen(String folder, String number) {
        Path data = temp.resolve(folder);
        try (Quorum quorum = quorum(data);
                Engine engine = engine(data, quorum)) {
            assertThat(engine.cases().list(FOUNDER, "", 0, 10)).hasSize(1);
            Optional<String> citizen = engine.cases().view(FOUNDER, number).fields().stream()
                    .filter(field -> field.name().equals("citizen"))
                    .findFirst()
                    .flatMap(Field::value);
            Papers papers = engine.workplace().papers();
            Papers.Document lease = papers.folder(FOUNDER, number).documents().getFirst();
            if (citizen.isPresent()) {
                assertThat(papers.content(FOUNDER, number, lease.id()).bytes()).isEqualTo(LEASE);
            } else {
                assertThat(lease.state()).isEqualTo(Papers.State.UNREADABLE);
                String again = attach(engine, number);
                assertThat(papers.content(FOUNDER, number, again).bytes()).isEqualTo(LEASE);
                assertThat(papers.folder(FOUNDER, number).documents())
                        .map(Papers.Document::state)
                        .containsExactly(Papers.State.UNREADABLE, Papers.State.SHOWN);
            }
            return citizen;
        }
    }

    private static String attach(Engine engine, String number) {
        return PATIENT.attach(engine.workplace().papers(), FOUNDER, number, LEASE, Set.of());
    }

    @Test
    void aNodeIsMadeAgainFromItsBackup() throws Exception {
        Path data = temp.resolve("data");
        String backup = temp.resolve("backup").toString();
        String persons = temp.resolve("person-keys").toString();
        assertThat(run(Locale.ENGLISH, "backup", backup, data.toString(), "", "", "")
                        .text())
                .contains("There is no ledger in");
        String number;
        try (DataFolder folder = DataFolder.take(data);
                Quorum quorum = quorum(folder.path());
                Engine engine = engine(data, quorum)) {
            number = PATIENT.on(() -> engine.cases()
                    .start(FOUNDER, "permit", Map.of("company", "天山乳业", "citizen", "650102199003074516"), "key"));
            attach(engine, number);
            quorum.ledger().receipt(quorum.ledger().head().size() - 1);
            Said said = run(Locale.ENGLISH, "backup", backup, data.toString(), "", "", "");
            assertThat(said.code).as(said.text).isZero();
            assertThat(said.text).contains("THE PERSONAL DATA KEYS ARE NOT IN IT");
        }
        // The node is stopped now, so the command starts it for the backup.
        Said said = run(Locale.CHINA, "backup", backup, data.toString(), persons, "", "");
        assertThat(said.code).as(said.text).isZero();
        assertThat(said.text).contains("已备份", "个人密钥已写入 " + persons);

        String whole = temp.resolve("whole").toString();
        said = run(Locale.ENGLISH, "restore", backup, whole, persons, data + "/voter-1/checkpoint", "");
        assertThat(said.code).as(said.text).isZero();
        assertThat(said.text)
                .contains("holds a node again", "Nothing is known to be missing", "./chancery run --data " + whole)
                .doesNotContain("CANNOT BE READ");
        assertThat(Files.readString(temp.resolve("whole/settings.env"))).isEqualTo("CHANCERY_ZONE=Asia/Shanghai\n");
        assertThat(citizen("whole", number)).contains("650102199003074516");
        assertThat(run(Locale.ENGLISH, "restore", backup, whole, "", "", "").text())
                .contains("is not empty");
        assertThat(new AuditCommand(Locale.ENGLISH, System.out, System.out).run(List.of(whole)))
                .isEqualTo(AuditCommand.AGREES);

        said = run(Locale.CHINA, "restore", backup, temp.resolve("unread").toString(), "", "", "");
        assertThat(said.text).contains("之后记录的内容已丢失", "个人信息无法读取");
        assertThat(citizen("unread", number)).isEmpty();
    }

    @Test
    void aShardIsRestoredAuditedAndRepairedWithTheMainOne() throws Exception {
        String backup = temp.resolve("backup").toString();
        String persons = temp.resolve("person-keys").toString();
        String whole = temp.resolve("whole").toString();
        String number = fileInAShard(temp.resolve("data"));
        Said made = run(Locale.ENGLISH, "backup", backup, temp.resolve("data").toString(), persons, "", "");
        assertThat(made.code).as(made.text).isZero();
        Said restored = run(Locale.ENGLISH, "restore", backup, whole, persons, "", "");
        assertThat(restored.code).as(restored.text).isZero();
        assertThat(citizen("whole", number)).contains("650102199003074516");

        try (Connection connection = DriverManager.getConnection(
                        "jdbc:h2:file:" + whole + "/engine/shards/east/h2/engine;TIME ZONE=UTC", "sa", "");
                Statement statement = connection.createStatement()) {
            assertThat(statement.executeUpdate("update CH_CASE set TITLE_ = 'forged'"))
                    .isOne();
        }
        CommandRun audit = CommandRun.of(out -> new AuditCommand(Locale.ENGLISH, out, out).run(List.of(whole)));
        assertThat(audit.text())
                .containsSubsequence("Shard main", "agree", "Shard east", "forged", "folder engine/shards/east/h2");
        assertThat(audit.exit()).isEqualTo(AuditCommand.DIFFERS);
        CommandRun repair = CommandRun.of(
                out -> new RepairCommand(Locale.ENGLISH, out, out).run(List.of(whole, "a row was edited in a drill")));
        assertThat(repair.text()).containsSubsequence("Shard east", "1 of them were restored");
        assertThat(repair.exit()).isEqualTo(RepairCommand.RIGHT);
        CommandRun judged =
                CommandRun.of(out -> new AuditCommand(Locale.ENGLISH, out, out).run(List.of(whole, "--conformance")));
        assertThat(judged.text()).containsSubsequence("Shard main", "0 cases", "Shard east", "1 conformant so far");
    }

    private static String fileInAShard(Path data) throws IOException {
        try (DataFolder folder = DataFolder.take(data);
                Quorum quorum = quorum(folder.path());
                ShardedEngine engine = engine(data, quorum)) {
            PATIENT.addShard(engine.shards(), "east", "East");
            String number = PATIENT.on(() -> engine.cases()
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
