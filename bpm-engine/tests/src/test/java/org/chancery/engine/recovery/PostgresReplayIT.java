package org.chancery.engine.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.Statement;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TimeZone;
import java.util.concurrent.FutureTask;
import org.chancery.engine.api.integrity.OfflineAuditResult;
import org.chancery.engine.api.node.EngineConfig;
import org.chancery.engine.fixtures.InMemoryLedger;
import org.chancery.engine.fixtures.PostgresServer;
import org.chancery.engine.fixtures.RetryingClient;
import org.chancery.engine.gate.CommitFailpoints;
import org.chancery.engine.gate.CommitGate;
import org.chancery.engine.rowimage.GatedSchema;
import org.chancery.engine.rowimage.TableDefinition;
import org.chancery.testkit.Requires;
import org.chancery.testkit.Suite;
import org.chancery.testkit.Tool;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.operaton.bpm.engine.runtime.Job;
import org.operaton.bpm.engine.task.Task;

/** Tests capture and replay on PostgreSQL: genesis, a process, a second database and the audit. */
@Requires(Tool.POSTGRESQL)
@Tag(Suite.POSTGRES)
class PostgresReplayIT {

    private static HikariDataSource open(PostgresServer server, String database) throws Exception {
        server.createDatabase(database);
        return NodeDatabase.open(new EngineConfig.Database.Postgres(server.url(database), PostgresServer.USER, ""));
    }

    @Test
    void processOnPostgresIsReplayedIntoASecondDatabaseAndIntoH2() throws Exception {
        TimeZone.setDefault(TimeZone.getTimeZone("UTC"));
        InMemoryLedger ledger = new InMemoryLedger();
        try (PostgresServer server = new PostgresServer();
                GatedEngineFixture node = new GatedEngineFixture(ledger, open(server, "first"))) {
            assertThat(setting(node, "synchronous_commit"))
                    .as("the ledger is the log")
                    .isEqualTo("off");
            node.engine
                    .getRepositoryService()
                    .createDeployment()
                    .addClasspathResource("org/chancery/engine/branches.bpmn")
                    .addClasspathResource("org/chancery/engine/rate.dmn")
                    .deploy();
            runProcess(node);
            runProcess(node);
            // The first query creates the history cache, and asks for a retry if that is slow.
            List<String> ended = new RetryingClient(Duration.ofMinutes(2))
                    .call(() ->
                            node
                                    .engine
                                    .getHistoryService()
                                    .createHistoricProcessInstanceQuery()
                                    .finished()
                                    .list()
                                    .stream()
                                    .map(i -> i.getId())
                                    .toList());
            assertThat(ended).hasSize(2);
            node.engine.getHistoryService().deleteHistoricProcessInstances(ended.subList(0, 1));

            assertThat(new DatabaseAuditor(ledger, null).audit(node.database).differences())
                    .isEmpty();
            assertThat(scan(node, ledger).differences()).isEmpty();
            try (HikariDataSource second = open(server, "second")) {
                CommitGate copy = new GenesisInitializer(new SchemaInstaller())
                        .prepare("copy", second, ledger, Clock.systemUTC(), CommitFailpoints.NONE, 0);
                new LeafReplayer(ledger, second, copy.schema(), copy.appliedLeaves())
                        .replayTo(ledger.head().size());
                assertThat(GatedEngineFixture.rows(second, copy))
                        .isEqualTo(GatedEngineFixture.rows(node.database, node.gate));
                assertThat(new DatabaseAuditor(ledger, null).audit(second).differences())
                        .isEmpty();
            }
            assertOfflineAudit(server, ledger);
            try (Connection direct = node.database.getConnection();
                    Statement statement = direct.createStatement()) {
                statement.executeUpdate("update ACT_RE_PROCDEF set NAME_ = 'forged'");
                direct.commit();
            }
            assertThat(scan(node, ledger).differences())
                    .isNotEmpty()
                    .allMatch(cell -> cell.table().equals("ACT_RE_PROCDEF")
                            && cell.column().equals("NAME_")
                            && cell.liveValue().equals("forged"));
        }
    }

    /** The server ends a node's sessions shortly after the node stops. */
    @Test
    void auditWaitsForAStoppingNodesSession() throws Exception {
        try (PostgresServer server = new PostgresServer();
                Connection audit = DriverManager.getConnection(server.url("postgres"), PostgresServer.USER, "");
                Connection watching = DriverManager.getConnection(server.url("postgres"), PostgresServer.USER, "");
                Statement locks = watching.createStatement()) {
            FutureTask<Boolean> taken = new FutureTask<>(() -> PostgresNodeLock.isInUse(audit, ""));
            try (PostgresNodeLock node = new PostgresNodeLock(
                    () -> DriverManager.getConnection(server.url("postgres"), PostgresServer.USER, ""), "")) {
                node.acquire(session -> {});
                Thread.ofPlatform().start(taken);
                while (!taken.isDone()
                        && !locks.executeQuery("select 1 from pg_locks where not granted")
                                .next()) {
                    Thread.sleep(5);
                }
            }
            assertThat(taken.get()).isFalse();
        }
    }

    private static String setting(GatedEngineFixture node, String name) throws Exception {
        try (Connection pooled = node.database.getConnection();
                Statement statement = pooled.createStatement();
                ResultSet row = statement.executeQuery("show " + name)) {
            row.next();
            return row.getString(1);
        }
    }

    /** Runs one integrity scan, as a running node does continuously. */
    private static IntegrityFindings scan(GatedEngineFixture node, InMemoryLedger ledger) throws Exception {
        List<TableDefinition> marks;
        try (Connection connection = node.database.getConnection()) {
            marks = GatedSchema.loadMarkerTables(connection);
            connection.rollback();
        }
        try (LedgerStateStore state = new LedgerStateStore(ledger, node.gate.schema(), marks, Optional.empty())) {
            IntegrityScan scan = new IntegrityScan(
                    new AlignedSnapshotReader(node.database, node.gate.appliedLeaves(), state), state);
            boolean more = true;
            while (more) {
                more = scan.next();
            }
            assertThat(scan.rows()).isPositive();
            return scan.findings();
        }
    }

    /** Audits the unused second database: as replayed, edited, with an unreadable table, and missing. */
    private static void assertOfflineAudit(PostgresServer server, InMemoryLedger ledger) throws Exception {
        EngineConfig.Database second =
                new EngineConfig.Database.Postgres(server.url("second"), PostgresServer.USER, "");
        DatabaseAuditor run = new DatabaseAuditor(ledger, null);
        assertThat(run.auditOffline(second)).isInstanceOfSatisfying(OfflineAuditResult.Compared.class, audit -> {
            assertThat(audit.report().differences()).isEmpty();
            assertThat(audit.report().rows()).isPositive();
            assertThat(audit.report().behind()).isZero();
        });
        try (Connection connection = DriverManager.getConnection(server.url("second"), PostgresServer.USER, "");
                Statement statement = connection.createStatement()) {
            statement.execute("alter table ACT_RE_DEPLOYMENT alter column DEPLOY_TIME_ type varchar(64) using 'never'");
            statement.execute("update ACT_GE_PROPERTY set VALUE_ = 'forged' where NAME_ = 'schema.version'");
        }
        assertThat(run.auditOffline(second))
                .isInstanceOfSatisfying(
                        OfflineAuditResult.Compared.class,
                        audit -> assertThat(audit.report().differences())
                                .extracting(difference -> difference.table() + " " + difference.column())
                                .containsExactlyInAnyOrder("ACT_GE_PROPERTY VALUE_", "ACT_RE_DEPLOYMENT *"));
        server.createDatabase("third");
        EngineConfig.Database third = new EngineConfig.Database.Postgres(server.url("third"), PostgresServer.USER, "");
        assertThat(run.auditOffline(third)).isInstanceOf(OfflineAuditResult.Missing.class);
        EngineConfig.Database none = new EngineConfig.Database.Postgres(server.url("none"), PostgresServer.USER, "");
        assertThat(run.auditOffline(none)).isInstanceOf(OfflineAuditResult.Unreadable.class);
    }

    private static void runProcess(GatedEngineFixture node) {
        node.engine.getRuntimeService().startProcessInstanceByKey("branches", Map.of("capital", 5000));
        for (Job job : node.engine.getManagementService().createJobQuery().list()) {
            node.engine.getManagementService().executeJob(job.getId());
        }
        for (Task task : node.engine.getTaskService().createTaskQuery().list()) {
            node.engine.getTaskService().claim(task.getId(), "p-1");
            node.engine.getTaskService().complete(task.getId(), Map.of("note", "done", "size", 2.5, "ok", true));
        }
    }
}
