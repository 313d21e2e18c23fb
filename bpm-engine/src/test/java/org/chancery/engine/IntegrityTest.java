package org.chancery.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.chancery.engine.LicenceNode.PATIENCE;
import static org.chancery.engine.LicenceNode.apply;
import static org.chancery.engine.LicenceNode.task;
import static org.chancery.engine.casework.BareEngine.ADMIN;
import static org.chancery.engine.casework.BareEngine.AMR_LI;
import static org.chancery.engine.casework.BareEngine.AUDITOR;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.chancery.engine.AuditReport.Difference;
import org.chancery.engine.casework.LicenceParts;
import org.chancery.engine.trial.TrialDatabase;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that a running node detects direct changes to its database, and that an administrator can undo them. */
@EachDatabase
class IntegrityTest {

    private static final String GROUND = "原因是演练中直接改动了数据库";

    @TempDir
    private Path folder;

    private LicenceNode node;

    @BeforeEach
    void overALedgerInMemory() {
        node = new LicenceNode(folder);
    }

    /** Uses a data directory even with PostgreSQL, as in production, because a repair leaves a note there. */
    private Engine start() {
        return EngineNode.start(node.config(LicenceParts.bundle()).keepingIn(folder), node.ledger, node.keys);
    }

    private void behindTheEngine(String... changes) throws SQLException {
        try (Connection beside = TrialDatabase.connect(node.where());
                Statement statement = beside.createStatement()) {
            for (String change : changes) {
                assertThat(statement.executeUpdate(change)).as(change).isPositive();
            }
        }
    }

    private List<String> told() {
        return node.ledger.leaves(0, node.ledger.head().size()).stream()
                .map(leaf -> new String(leaf.publicPart(), StandardCharsets.UTF_8))
                .filter(record -> record.contains("\"type\":\"rows-restored\""))
                .toList();
    }

    private static void nothingDiffers(Engine engine) {
        Integrity.Status status = engine.integrity().check(PATIENCE);
        assertThat(status.checked()).isPresent();
        assertThat(engine.integrity().differences(AUDITOR)).isEmpty();
        assertThat(status.agrees()).isTrue();
        assertThat(status.rows()).isPositive();
    }

    @Test
    void tamperingOfEachSortIsNamedAndRestoredAndRecorded() throws Exception {
        try (Engine engine = start()) {
            String number = apply(engine, "a");
            String task = task(engine, number);
            nothingDiffers(engine);
            behindTheEngine(
                    "update CH_CASE set TITLE_ = '假公司'",
                    "update ACT_GE_BYTEARRAY set BYTES_ = '<fox/>' where NAME_ like '%.bpmn'",
                    "update ACT_HI_ACTINST set ASSIGNEE_ = 'p-forger'",
                    "update ACT_HI_PROCINST set START_TIME_ = timestamp '2001-01-01 00:00:00'",
                    "delete from ACT_RU_IDENTITYLINK",
                    "delete from ACT_RU_TASK",
                    "delete from CH_LEAF_CASE",
                    "insert into ACT_RU_IDENTITYLINK (ID_, REV_, TYPE_, USER_ID_) values ('王小明', 1, 'candidate', 'p')",
                    "insert into CH_REGISTER (REGISTER_, KEY_, VALUE_) values ('names', '假公司', 'x')",
                    "update CH_LEAF set TERM_ = 77 where LEAF_ = 0");

            assertThat(engine.integrity().check(PATIENCE).differing()).isPositive();
            List<Difference> found = engine.integrity().differences(AUDITOR);
            assertThat(found)
                    .contains(
                            new Difference("CH_CASE", number, "TITLE_", "天山乳业", "假公司"),
                            new Difference("CH_LEAF", "0", "TERM_", "1", "77"))
                    .extracting(Difference::table)
                    .contains(
                            "ACT_GE_BYTEARRAY",
                            "ACT_HI_ACTINST",
                            "ACT_HI_PROCINST",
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

            assertThat(engine.integrity().restore(ADMIN, GROUND)).isPositive();
            nothingDiffers(engine);
            LicenceNode.agrees(engine);
            assertThat(told())
                    .singleElement()
                    .satisfies(record -> assertThat(record)
                            .contains(
                                    "\"node\":\"engine-1\"",
                                    "\"ground\":\"" + GROUND + "\"",
                                    "\"role\":\"ADMINISTRATOR\"")
                            .contains("\"org\":\"it\"", "\"CH_CASE\":1")
                            .doesNotContain(number, "王小明", "假公司"));
            engine.tasks().complete(AMR_LI, task, Map.of("verdict", "grant"));
            assertThat(engine.cases().view(AUDITOR, number).summary().title()).isEqualTo("天山乳业");
        }
        assertThat(EngineNode.conformance(node.ledger, Locale.ENGLISH, Instant::now)
                        .count(ConformanceReport.Kind.DEVIATION))
                .isZero();
        assertThat(EngineNode.conformance(node.ledger, Locale.ENGLISH, Instant::now)
                        .lawful())
                .isOne();
    }

    /** A restore evicts anything parsed from the tampered row. */
    @Test
    void whatTheEngineRememberedOfAWrongRowIsForgotten() throws Exception {
        String task;
        try (Engine engine = start()) {
            task = task(engine, apply(engine, "a"));
            behindTheEngine("update ACT_GE_BYTEARRAY set BYTES_ = '{}' where NAME_ like '%.form'");
        }
        try (Engine engine = start()) { // the new engine has not parsed any form yet
            assertThatThrownBy(() -> engine.tasks().open(AMR_LI, task)).isInstanceOf(RuntimeException.class);
            engine.integrity().check(PATIENCE);
            engine.integrity().restore(ADMIN, GROUND);
            engine.tasks().open(AMR_LI, task);
            nothingDiffers(engine);
        }
    }

    @Test
    void onlyWhoMaySeesRowsAndRestoresThem() throws Exception {
        try (Engine engine = start()) {
            apply(engine, "a");
            assertThatThrownBy(() -> engine.integrity().restore(ADMIN, GROUND))
                    .isInstanceOf(EngineException.NotFound.class);
            behindTheEngine("update CH_CASE set TITLE_ = '假公司'");
            assertThat(engine.integrity().check(PATIENCE).differing()).isOne();
            assertThatThrownBy(() -> engine.integrity().differences(AMR_LI))
                    .isInstanceOf(EngineException.NotPermitted.class);
            assertThatThrownBy(() -> engine.integrity().restore(AUDITOR, GROUND))
                    .isInstanceOf(EngineException.NotPermitted.class);
            assertThatThrownBy(() -> engine.integrity().restore(ADMIN, "王小明 650102199003074516"))
                    .isInstanceOf(EngineException.InvalidInput.class);
            assertThat(told()).isEmpty();
            assertThat(engine.integrity().check(PATIENCE).differing()).isOne();
        }
    }

    /** The periodic scan detects the change without an explicit check. */
    @Test
    void withinAMinuteItIsFound() throws Exception {
        TimerSettings defaults = TimerSettings.DEFAULT;
        assertThat(defaults.selfCheck())
                .as("the default interval leaves half a minute for the comparison itself")
                .isLessThanOrEqualTo(Duration.ofSeconds(30));
        TimerSettings frequentChecks = new TimerSettings(
                defaults.rounds(), defaults.jobPolling(), Duration.ofSeconds(1), defaults.stateAgreement());
        EngineConfig config =
                node.config(LicenceParts.bundle()).keepingIn(folder).withTimers(frequentChecks);
        try (Engine engine = EngineNode.start(config, node.ledger, node.keys)) {
            apply(engine, "a");
            nothingDiffers(engine);
            behindTheEngine("update CH_CASE set TITLE_ = '假公司'");
            long end = System.nanoTime() + PATIENCE.toNanos();
            while (engine.integrity().status().agrees()) {
                assertThat(System.nanoTime()).as("a minute").isLessThan(end);
                Thread.sleep(50);
            }
        }
    }

    private StoppedRepair repaired() {
        EngineConfig config = new EngineConfig("engine-1", node.where(), Clock.systemUTC(), List.of(), Map.of(), false);
        return EngineNode.repairStopped(config.keepingIn(folder), node.ledger, GROUND);
    }

    @Test
    void aDatabaseThatDoesNotSayWhatItHoldsIsLeftAlone() throws Exception {
        start().close();
        try (Connection beside = TrialDatabase.connect(node.where());
                Statement statement = beside.createStatement()) {
            statement.execute("drop table CH_LEAF");
        }
        if (TrialDatabase.POSTGRES) { // a PostgreSQL database with a missing table is not even opened
            assertThatThrownBy(this::repaired)
                    .isInstanceOf(EngineConfig.Database.Unusable.class)
                    .hasMessageContaining("its table CH_LEAF");
            return;
        }
        assertThat(repaired())
                .isEqualTo(new StoppedRepair.Compared(
                        List.of(new Difference("CH_LEAF", "*", "*", "(table)", "(no table)")), 0, 0));
    }

    /** Otherwise the next start would replay that leaf into a database that already has its rows. */
    @Test
    void aRemovedMarkIsRestoredInAStoppedNode() throws Exception {
        try (Engine engine = start()) {
            apply(engine, "a");
            apply(engine, "b");
        }
        long leaf = node.ledger.head().size() - 2;
        behindTheEngine("delete from CH_LEAF where LEAF_ = " + leaf);
        assertThat(repaired()).isInstanceOfSatisfying(StoppedRepair.Compared.class, compared -> {
            assertThat(compared.found()).extracting(Difference::table).containsOnly("CH_LEAF");
            assertThat(compared.restored()).isOne();
        });
        try (Engine engine = start()) {
            nothingDiffers(engine);
        }
    }

    @Test
    void aStoppedNodeIsRepairedAndTheLedgerTellsOfItOnce() throws Exception {
        String number;
        try (Engine engine = start()) {
            number = apply(engine, "a");
        }
        behindTheEngine(
                "update CH_CASE set TITLE_ = '假公司'", "delete from ACT_RU_IDENTITYLINK", "delete from ACT_RU_TASK");
        StoppedRepair repair = repaired();
        assertThat(repair).isInstanceOfSatisfying(StoppedRepair.Compared.class, compared -> {
            assertThat(compared.found()).contains(new Difference("CH_CASE", number, "TITLE_", "天山乳业", "假公司"));
            assertThat(compared.rows()).isEqualTo(compared.restored()).isEqualTo(3);
        });
        for (int starts = 0; starts < 2; starts++) {
            try (Engine engine = start()) {
                long end = System.nanoTime() + PATIENCE.toNanos();
                while (told().isEmpty()) {
                    assertThat(System.nanoTime()).as("time until it is told").isLessThan(end);
                    Thread.sleep(20);
                }
                nothingDiffers(engine);
                LicenceNode.agrees(engine);
                assertThat(task(engine, number)).isNotEmpty();
            }
        }
        assertThat(told())
                .singleElement()
                .satisfies(record -> assertThat(record)
                        .contains("\"by\":\"operator\"", "\"ground\":\"" + GROUND + "\"", "\"ACT_RU_TASK\":1"));
    }
}
