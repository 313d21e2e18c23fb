package org.chancery.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.chancery.engine.LicenceNodeFixture.TIMEOUT;
import static org.chancery.engine.LicenceNodeFixture.submit;
import static org.chancery.engine.fixtures.TestActors.AMR_LI;
import static org.chancery.engine.fixtures.TestActors.AUDITOR;
import static org.chancery.engine.fixtures.TestActors.FOUNDER;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.Statement;
import java.util.Optional;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.integrity.AuditReport;
import org.chancery.engine.api.integrity.OfflineAuditResult;
import org.chancery.engine.api.node.Engine;
import org.chancery.engine.api.node.EngineConfig;
import org.chancery.engine.fixtures.DatabaseFixture;
import org.chancery.engine.h2.H2Directory;
import org.chancery.engine.node.EngineNode;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests auditing a node's database against the ledger after a manual edit, a kill and an erasure. */
@EachDatabase
class NodeAuditTest {

    @TempDir
    private Path directory;

    private LicenceNodeFixture node;

    @BeforeEach
    void setUp() {
        node = new LicenceNodeFixture(directory);
    }

    private AuditReport auditOffline() {
        OfflineAuditResult audit = EngineNode.auditStopped(node.databaseConfig(), node.ledger, node.keys);
        return ((OfflineAuditResult.Compared) audit).report();
    }

    @Test
    void manuallyEditedRowIsReportedOnlineAndOffline() throws Exception {
        String number;
        try (Engine engine = node.start()) {
            number = submit(engine, "a");
        }
        try (Connection connection = DatabaseFixture.connect(node.databaseConfig());
                Statement statement = connection.createStatement()) {
            assertThat(statement.executeUpdate("update CH_CASE set TITLE_ = '假公司'"))
                    .isEqualTo(1);
            statement.executeUpdate("delete from ACT_RU_IDENTITYLINK");
        }
        AuditReport.Difference edited = new AuditReport.Difference("CH_CASE", number, "TITLE_", "天山乳业", "假公司");
        AuditReport stopped = auditOffline();
        assertThat(stopped.differences()).contains(edited);
        assertThat(stopped.differences()).anySatisfy(difference -> {
            assertThat(difference.table()).isEqualTo("ACT_RU_IDENTITYLINK");
            assertThat(difference.column()).isEqualTo("*");
            assertThat(difference.liveValue()).isEqualTo("(no row)");
        });
        try (Engine engine = node.start()) {
            assertThat(engine.audit(AUDITOR).differences()).contains(edited);
            assertThatThrownBy(() -> engine.audit(AMR_LI)).isInstanceOf(EngineException.NotPermitted.class);
        }
    }

    @Test
    @Tag(EachDatabase.H2_ONLY) // needs H2's database file
    void databaseLeftByAKilledProcessIsAuditedAsItIs() throws Exception {
        Path left = Files.createDirectories(directory.resolve("left")).resolve("engine.mv.db");
        try (Engine engine = node.start()) {
            submit(engine, "a");
            Optional<AuditReport> audited = Optional.empty();
            long end = System.nanoTime() + TIMEOUT.toNanos();
            while (audited.filter(report -> report.head() > 3).isEmpty()) {
                assertThat(System.nanoTime()).as("time spent on copying").isLessThan(end);
                copyWhileInUse(left);
                audited = auditCopy(left);
            }
            assertThat(audited.orElseThrow().differences()).isEmpty();
        }
    }

    /** Flushes all committed data, then copies the database file. */
    private void copyWhileInUse(Path copy) throws Exception {
        try (Connection connection = DriverManager.getConnection(new H2Directory(directory).url(), "sa", "");
                Statement statement = connection.createStatement()) {
            statement.execute("checkpoint sync");
        }
        Files.copy(node.databaseFile(), copy, StandardCopyOption.REPLACE_EXISTING);
    }

    private static boolean isReadable(AuditReport report) {
        return report.differences().stream()
                .noneMatch(difference -> difference.liveValue().startsWith("(cannot be read"));
    }

    /** Returns empty if the copy caught a page write in progress, a state that a kill never produces. */
    private Optional<AuditReport> auditCopy(Path copy) throws Exception {
        long size = Files.size(copy);
        OfflineAuditResult audit =
                EngineNode.auditStopped(new EngineConfig.Database.H2(copy.getParent()), node.ledger, node.keys);
        Optional<AuditReport> report = Optional.empty();
        if (audit instanceof OfflineAuditResult.Compared compared && isReadable(compared.report())) {
            report = Optional.of(compared.report());
        } else {
            System.out.println("copied again: " + audit);
        }
        assertThat(Files.size(copy)).isEqualTo(size);
        return report;
    }

    @Test
    void erasedPersonIsNoDifference() {
        try (Engine engine = node.start()) {
            submit(engine, "a");
            node.keys.erase(FOUNDER.personId());
            AuditReport report = engine.audit(AUDITOR);
            assertThat(report.isConsistent()).isTrue();
            assertThat(report.erasedFields()).isPositive();
        }
    }
}
