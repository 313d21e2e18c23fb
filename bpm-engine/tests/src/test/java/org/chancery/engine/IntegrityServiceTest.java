package org.chancery.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.chancery.engine.LicenceNodeFixture.TIMEOUT;
import static org.chancery.engine.LicenceNodeFixture.submit;
import static org.chancery.engine.LicenceNodeFixture.task;
import static org.chancery.engine.fixtures.TestActors.ADMIN;
import static org.chancery.engine.fixtures.TestActors.AMR_LI;
import static org.chancery.engine.fixtures.TestActors.AUDITOR;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.integrity.AuditReport.Difference;
import org.chancery.engine.api.integrity.ConformanceReport;
import org.chancery.engine.api.integrity.IntegrityService;
import org.chancery.engine.api.integrity.OfflineRepairResult;
import org.chancery.engine.api.node.Engine;
import org.chancery.engine.api.node.EngineConfig;
import org.chancery.engine.api.node.TimerSettings;
import org.chancery.engine.cases.LicenceBundles;
import org.chancery.engine.fixtures.DatabaseFixture;
import org.chancery.engine.fixtures.TestEngines;
import org.chancery.engine.node.EngineNode;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that a running node detects direct changes to its database, and that an administrator can undo them. */
@EachDatabase
class IntegrityServiceTest {

    private static final String REASON = "原因是演练中直接改动了数据库";

    @TempDir
    private Path directory;

    private LicenceNodeFixture node;

    @BeforeEach
    void setUp() {
        node = new LicenceNodeFixture(directory);
    }

    /** Uses a data directory even with PostgreSQL, as in production, because a repair leaves a note there. */
    private Engine start() {
        return EngineNode.start(
                node.config(LicenceBundles.bundle()).withDataDirectory(directory), node.ledger, node.keys);
    }

    private void tamper(String... changes) throws SQLException {
        try (Connection connection = DatabaseFixture.connect(node.databaseConfig());
                Statement statement = connection.createStatement()) {
            for (String change : changes) {
                assertThat(statement.executeUpdate(change)).as(change).isPositive();
            }
        }
    }

    private List<String> restorationRecords() {
        return node.ledger.leaves(0, node.ledger.head().size()).stream()
                .map(leaf -> new String(leaf.publicPart(), StandardCharsets.UTF_8))
                .filter(record -> record.contains("\"type\":\"rows-restored\""))
                .toList();
    }

    private static void assertNoDifferences(Engine engine) {
        IntegrityService.Status status = engine.integrity().check(TIMEOUT);
        assertThat(status.checked()).isPresent();
        assertThat(engine.integrity().differences(AUDITOR)).isEmpty();
        assertThat(status.isConsistent()).isTrue();
        assertThat(status.rows()).isPositive();
    }

    @Test
    void everyKindOfTamperingIsReportedRestoredAndRecorded() throws Exception {
        try (Engine engine = start()) {
            String number = submit(engine, "a");
            String task = task(engine, number);
            assertNoDifferences(engine);
            tamper(
                    "update CH_CASE set TITLE_ = '假公司'",
                    "update ACT_GE_BYTEARRAY set BYTES_ = '<fox/>' where NAME_ like '%.bpmn'",
                    "update CH_CASE_GROUP set GROUP_ = 'forgers'",
                    "update ACT_RE_DEPLOYMENT set DEPLOY_TIME_ = timestamp '2001-01-01 00:00:00'",
                    "delete from ACT_RU_IDENTITYLINK",
                    "delete from ACT_RU_TASK",
                    "delete from CH_LEAF_CASE",
                    "insert into ACT_RU_IDENTITYLINK (ID_, REV_, TYPE_, USER_ID_) values ('王小明', 1, 'candidate', 'p')",
                    "insert into CH_REGISTER (REGISTER_, KEY_, VALUE_) values ('names', '假公司', 'x')",
                    "update CH_LEAF set TERM_ = 77 where LEAF_ = 0");

            assertThat(engine.integrity().check(TIMEOUT).differing()).isPositive();
            List<Difference> found = engine.integrity().differences(AUDITOR);
            assertThat(found)
                    .contains(
                            new Difference("CH_CASE", number, "TITLE_", "天山乳业", "假公司"),
                            new Difference("CH_LEAF", "0", "TERM_", "1", "77"))
                    .extracting(Difference::table)
                    .contains(
                            "ACT_GE_BYTEARRAY",
                            "CH_CASE_GROUP",
                            "ACT_RE_DEPLOYMENT",
                            "ACT_RU_TASK",
                            "CH_LEAF_CASE",
                            "CH_REGISTER");
            assertThat(found)
                    .filteredOn(cell -> cell.table().equals("ACT_RU_IDENTITYLINK"))
                    .extracting(cell -> cell.liveValue().equals("(no row)"))
                    .contains(true, false);
            assertThat(found)
                    .as("the audit finds the same")
                    .hasSameElementsAs(engine.audit(AUDITOR).differences());

            assertThat(engine.integrity().restore(ADMIN, REASON)).isPositive();
            assertNoDifferences(engine);
            LicenceNodeFixture.assertMatchesLedger(engine);
            assertThat(restorationRecords())
                    .singleElement()
                    .satisfies(record -> assertThat(record)
                            .contains(
                                    "\"node\":\"engine-1\"",
                                    "\"ground\":\"" + REASON + "\"",
                                    "\"role\":\"ADMINISTRATOR\"")
                            .contains("\"org\":\"it\"", "\"CH_CASE\":1")
                            .doesNotContain(number, "王小明", "假公司"));
            engine.tasks().complete(AMR_LI, task, Map.of("verdict", "grant"));
            assertThat(engine.cases().view(AUDITOR, number).summary().title()).isEqualTo("天山乳业");
        }
        assertThat(EngineNode.checkConformance(node.ledger, Locale.ENGLISH, Instant::now)
                        .count(ConformanceReport.Kind.DEVIATION))
                .isZero();
        assertThat(EngineNode.checkConformance(node.ledger, Locale.ENGLISH, Instant::now)
                        .conformant())
                .isOne();
    }

    /** A restore evicts anything parsed from the tampered row. */
    @Test
    void repairEvictsCachedRows() throws Exception {
        String task;
        try (Engine engine = start()) {
            task = task(engine, submit(engine, "a"));
            tamper("update ACT_GE_BYTEARRAY set BYTES_ = '{}' where NAME_ like '%.form'");
        }
        try (Engine engine = start()) { // the new engine has not parsed any form yet
            assertThatThrownBy(() -> engine.tasks().open(AMR_LI, task)).isInstanceOf(RuntimeException.class);
            engine.integrity().check(TIMEOUT);
            engine.integrity().restore(ADMIN, REASON);
            engine.tasks().open(AMR_LI, task);
            assertNoDifferences(engine);
        }
    }

    @Test
    void viewingAndRestoringRowsRequireTheirRoles() throws Exception {
        try (Engine engine = start()) {
            submit(engine, "a");
            assertThatThrownBy(() -> engine.integrity().restore(ADMIN, REASON))
                    .isInstanceOf(EngineException.NotFound.class);
            tamper("update CH_CASE set TITLE_ = '假公司'");
            assertThat(engine.integrity().check(TIMEOUT).differing()).isOne();
            assertThatThrownBy(() -> engine.integrity().differences(AMR_LI))
                    .isInstanceOf(EngineException.NotPermitted.class);
            assertThatThrownBy(() -> engine.integrity().restore(AUDITOR, REASON))
                    .isInstanceOf(EngineException.NotPermitted.class);
            assertThatThrownBy(() -> engine.integrity().restore(ADMIN, "王小明 650102199003074516"))
                    .isInstanceOf(EngineException.InvalidInput.class);
            assertThat(restorationRecords()).isEmpty();
            assertThat(engine.integrity().check(TIMEOUT).differing()).isOne();
        }
    }

    /** The periodic scan detects the change without an explicit check. */
    @Test
    void tamperingIsFoundWithinAMinute() throws Exception {
        TimerSettings defaults = TimerSettings.DEFAULT;
        assertThat(defaults.integrityScan())
                .as("the default interval leaves half a minute for the comparison itself")
                .isLessThanOrEqualTo(Duration.ofSeconds(30));
        TimerSettings frequentChecks = new TimerSettings(
                defaults.leaderTasks(), defaults.jobPolling(), Duration.ofSeconds(1), defaults.stateComparison());
        EngineConfig config = node.config(LicenceBundles.bundle())
                .withDataDirectory(directory)
                .withTimers(frequentChecks);
        try (Engine engine = EngineNode.start(config, node.ledger, node.keys)) {
            submit(engine, "a");
            assertNoDifferences(engine);
            tamper("update CH_CASE set TITLE_ = '假公司'");
            long end = System.nanoTime() + TIMEOUT.toNanos();
            while (engine.integrity().status().isConsistent()) {
                assertThat(System.nanoTime()).as("a minute").isLessThan(end);
                Thread.sleep(50);
            }
        }
    }

    private OfflineRepairResult repairOffline() {
        EngineConfig config = TestEngines.config(node.databaseConfig());
        return EngineNode.repairStopped(config.withDataDirectory(directory), node.ledger, REASON);
    }

    @Test
    void databaseWithoutLeafMarksIsNotChanged() throws Exception {
        start().close();
        try (Connection connection = DatabaseFixture.connect(node.databaseConfig());
                Statement statement = connection.createStatement()) {
            statement.execute("drop table CH_LEAF");
        }
        if (DatabaseFixture.POSTGRES) { // a PostgreSQL database with a missing table is not even opened
            assertThatThrownBy(this::repairOffline)
                    .isInstanceOf(EngineConfig.Database.UnusableException.class)
                    .hasMessageContaining("its table CH_LEAF");
            return;
        }
        assertThat(repairOffline())
                .isEqualTo(new OfflineRepairResult.Compared(
                        List.of(new Difference("CH_LEAF", "*", "*", "(table)", "(no table)")), 0, 0));
    }

    /** Otherwise the next start would replay that leaf into a database that already has its rows. */
    @Test
    void removedMarkIsRestoredInAStoppedNode() throws Exception {
        try (Engine engine = start()) {
            submit(engine, "a");
            submit(engine, "b");
        }
        long leaf = node.ledger.head().size() - 2;
        tamper("delete from CH_LEAF where LEAF_ = " + leaf);
        assertThat(repairOffline()).isInstanceOfSatisfying(OfflineRepairResult.Compared.class, compared -> {
            assertThat(compared.differences()).extracting(Difference::table).containsOnly("CH_LEAF");
            assertThat(compared.restored()).isOne();
        });
        try (Engine engine = start()) {
            assertNoDifferences(engine);
        }
    }

    @Test
    void offlineRepairIsRecordedOnce() throws Exception {
        String number;
        try (Engine engine = start()) {
            number = submit(engine, "a");
        }
        tamper("update CH_CASE set TITLE_ = '假公司'", "delete from ACT_RU_IDENTITYLINK", "delete from ACT_RU_TASK");
        OfflineRepairResult repair = repairOffline();
        assertThat(repair).isInstanceOfSatisfying(OfflineRepairResult.Compared.class, compared -> {
            assertThat(compared.differences()).contains(new Difference("CH_CASE", number, "TITLE_", "天山乳业", "假公司"));
            assertThat(compared.rows()).isEqualTo(compared.restored()).isEqualTo(3);
        });
        for (int starts = 0; starts < 2; starts++) {
            try (Engine engine = start()) {
                long end = System.nanoTime() + TIMEOUT.toNanos();
                while (restorationRecords().isEmpty()) {
                    assertThat(System.nanoTime()).as("time until it is told").isLessThan(end);
                    Thread.sleep(20);
                }
                assertNoDifferences(engine);
                LicenceNodeFixture.assertMatchesLedger(engine);
                assertThat(task(engine, number)).isNotEmpty();
            }
        }
        assertThat(restorationRecords())
                .singleElement()
                .satisfies(record -> assertThat(record)
                        .contains("\"by\":\"operator\"", "\"ground\":\"" + REASON + "\"", "\"ACT_RU_TASK\":1"));
    }
}
