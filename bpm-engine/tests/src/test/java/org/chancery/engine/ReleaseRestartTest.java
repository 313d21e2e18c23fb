package org.chancery.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.chancery.engine.ReleaseWorkflowFixture.COLLEAGUE;
import static org.chancery.engine.ReleaseWorkflowFixture.IMMEDIATELY;
import static org.chancery.engine.ReleaseWorkflowFixture.REASON;
import static org.chancery.engine.ReleaseWorkflowFixture.termsWithoutMigration;
import static org.chancery.engine.fixtures.TestActors.ANALYST;
import static org.chancery.engine.fixtures.TestActors.AUDITOR;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.bundle.ServiceBundle;
import org.chancery.engine.api.model.ModelFiles;
import org.chancery.engine.api.model.ModelService;
import org.chancery.engine.api.model.PackManifest;
import org.chancery.engine.api.node.EngineAvailability;
import org.chancery.engine.api.node.EngineConfig;
import org.chancery.engine.api.workbench.ReleaseService;
import org.chancery.engine.api.workbench.ReleaseService.DeniedAttempt;
import org.chancery.engine.api.workbench.ReleaseService.EntryPoint;
import org.chancery.engine.api.workbench.ReleaseService.MigrationPolicy;
import org.chancery.engine.api.workbench.ReleaseService.State;
import org.chancery.engine.api.workbench.ReleaseService.Terms;
import org.chancery.engine.fixtures.DatabaseFixture;
import org.chancery.engine.fixtures.InMemoryLedger;
import org.chancery.engine.fixtures.InMemorySubjectKeyStore;
import org.chancery.engine.node.EngineNode;
import org.chancery.ledger.LedgerException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that an office's releases survive restarts, product upgrades and tampering with the node's disk. */
@EachDatabase
class ReleaseRestartTest {

    private static final ModelFiles FIRST = ReleaseWorkflowFixture.files("permit");

    private final StatisticsModels.ManualClock clock = new StatisticsModels.ManualClock();
    private final InMemoryLedger ledger = new InMemoryLedger();
    private final InMemorySubjectKeyStore keys = new InMemorySubjectKeyStore();

    @TempDir
    private Path directory;

    private EngineConfig config;
    private ReleaseWorkflowFixture releaseDriver;

    /** @param earlier further services, which are listed first */
    private void start(ModelFiles bundled, ServiceBundle... earlier) {
        Optional.ofNullable(releaseDriver).ifPresent(before -> before.engine().close());
        EngineConfig alone = ReleaseWorkflowFixture.config("engine-1", directory, clock, bundled);
        List<ServiceBundle> services =
                Stream.concat(Stream.of(earlier), alone.services().stream()).toList();
        config = new EngineConfig(alone.nodeId(), alone.database(), clock, services, alone.checks(), alone.runJobs())
                .withDirectDeployment(false);
        releaseDriver = new ReleaseWorkflowFixture(EngineNode.start(config, ledger, keys), "permit");
    }

    @AfterEach
    void stop() {
        releaseDriver.engine().close();
    }

    private static ModelFiles bundledFiles(String title) {
        return FIRST.with(Map.of("permit_en.properties", "title=" + title));
    }

    private Optional<LocalDate> inTwoDays() {
        return Optional.of(LocalDate.ofInstant(clock.instant(), ZoneOffset.UTC).plusDays(2));
    }

    @Test
    void startupDeploysDueReleasesAndNeverOverwritesLocalModels() throws InterruptedException {
        start(FIRST);
        start(bundledFiles("Second"));
        assertThat(releaseDriver.version()).as("a release replaces a release").isEqualTo(2);
        String id = releaseDriver.release(releaseDriver.createDraft(), termsWithoutMigration(inTwoDays()));

        releaseDriver.engine().close();
        releaseDriver = null;
        clock.advance(Duration.ofDays(3));
        start(bundledFiles("Third"));
        LicenceNodeFixture.awaitCondition(
                "the date has passed while the node stood", () -> releaseDriver.version() == 3);
        start(bundledFiles("Third"));

        assertThat(releaseDriver.version()).isEqualTo(3);
        assertThat(releaseDriver.findRecords("release-in-force", id)).hasSize(1);
        assertThat(releaseDriver.releases().skippedBundles(ANALYST))
                .containsExactly(new ReleaseService.BundledService("permit", bundledFiles("Third")));
        assertThat(releaseDriver.releases().deniedAttempts(AUDITOR))
                .extracting(DeniedAttempt::entryPoint)
                .containsExactly(EntryPoint.FILE);

        start(bundledFiles("Second"));
        assertThat(releaseDriver.version()).isEqualTo(3);
        assertThat(releaseDriver.releases().skippedBundles(ANALYST)).isEmpty();
        LicenceNodeFixture.assertMatchesLedger(releaseDriver.engine());
    }

    @Test
    void bundledServiceIsDeployedAfterThoseItNeedsAndWaitsWithThem() {
        start(FIRST, needingPermit("First"));
        assertThat(releaseDriver.engine().models().versions())
                .extracting(ModelService.Version::key)
                .contains("permit", "appeal");
        releaseDriver.release(releaseDriver.createDraft(), IMMEDIATELY);

        start(bundledFiles("Second"), needingPermit("Second"));

        assertThat(releaseDriver.releases().skippedBundles(ANALYST))
                .extracting(bundled -> bundled.files().texts().containsKey("appeal.bpmn"))
                .containsExactly(true, false);
    }

    private static ServiceBundle needingPermit(String name) {
        String process = """
                <definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL" targetNamespace="t" id="d">
                  <process id="appeal" name="%s" isExecutable="true">
                    <startEvent id="start"/><sequenceFlow id="flow" sourceRef="start" targetRef="end"/><endEvent id="end"/>
                  </process>
                </definitions>""".formatted(name);
        String manifest = "{\"process\": \"appeal\", \"services\": [\"permit\"]}";
        return new ServiceBundle(
                "appeal",
                ModelFiles.of(Map.of("appeal.bpmn", process, PackManifest.FILE, manifest))
                        .resources(),
                Map.of());
    }

    @Test
    void approvalThatWasWrittenIntoTheDatabaseDeploysNothing() throws SQLException {
        start(FIRST);
        String draft = releaseDriver.createDraft();
        String id = releaseDriver.propose(draft, termsWithoutMigration(inTwoDays()));

        try (Connection connection = DatabaseFixture.connect(config.database());
                Statement statement = connection.createStatement()) {
            statement.execute("insert into CH_RELEASE_STEP select RELEASE_, 'APPROVED', 'p-colleague', ORG_, ROLE_,"
                    + " AT_, REASON_, RECORD_ from CH_RELEASE_STEP");
            statement.execute("update CH_RELEASE set STATE_ = 'APPROVED', DUE_AT_ = 1");
        }
        assertThat(releaseDriver.engine().audit(AUDITOR).differences()).isNotEmpty();

        assertThat(releaseDriver.executionState(releaseDriver.submit("65")).version())
                .isEqualTo(1);
        assertThat(releaseDriver.findRecords("release-in-force", id)).isEmpty();
        assertThat(releaseDriver.latestRelease(draft).state()).isEqualTo(State.FAILED);
    }

    @Test
    void revokedApprovalThatWasRevivedInTheDatabaseDeploysNothing() throws SQLException {
        start(FIRST);
        String draft = releaseDriver.createDraft();
        String id = releaseDriver.release(draft, termsWithoutMigration(inTwoDays()));
        releaseDriver.releases().revoke(ANALYST, id, REASON);

        try (Connection connection = DatabaseFixture.connect(config.database());
                Statement statement = connection.createStatement()) {
            statement.execute("delete from CH_RELEASE_STEP where STATE_ = 'REVOKED'");
            statement.execute("update CH_RELEASE set STATE_ = 'APPROVED'");
        }
        clock.advance(Duration.ofDays(3));

        assertThat(releaseDriver.executionState(releaseDriver.submit("65")).version())
                .isEqualTo(1);
        assertThat(releaseDriver.findRecords("release-in-force", id)).isEmpty();
    }

    @Test
    void migrationThatWasWrittenIntoTheDatabaseIsNotOrdered() throws Exception {
        start(FIRST);
        String open = releaseDriver.submit("65");
        String forged = releaseDriver.release(releaseDriver.createDraft(), IMMEDIATELY);
        try (Connection connection = DatabaseFixture.connect(config.database());
                Statement statement = connection.createStatement()) {
            statement.execute("update CH_RELEASE set MIGRATE_AT_ = 1");
        }
        String later = releaseDriver.release(
                releaseDriver.createDraft(),
                new Terms(REASON, Optional.empty(), MigrationPolicy.MIGRATE, Optional.empty(), Map.of()));

        ledger.nextTerm(); // a new leader runs its background tasks immediately
        LicenceNodeFixture.awaitCondition(
                "a round has seen both",
                () -> !releaseDriver.findRecords("release-rule-applied", later).isEmpty());
        LicenceNodeFixture.await(releaseDriver.engine(), EngineAvailability.OPEN);

        assertThat(releaseDriver.releases().progress(AUDITOR, forged).total()).isZero();
        assertThat(releaseDriver.executionState(open).version()).isEqualTo(1);
    }

    @Test
    void approvalWithoutAQuorumLeavesNoTraceOfItsDeployment() throws InterruptedException {
        start(FIRST);
        String draft = releaseDriver.createDraft("\"review\"", "\"examine\"");
        String id = releaseDriver.propose(draft, IMMEDIATELY);
        String model = ModelFiles.hash(releaseDriver
                .drafts()
                .files(ANALYST, releaseDriver.lastRevision(draft))
                .texts()
                .get("permit.bpmn"));

        ledger.beforeCommit(entry -> {
            throw new LedgerException.NoQuorum("none");
        });
        assertThatThrownBy(() -> releaseDriver.releases().approve(COLLEAGUE, id))
                .isInstanceOf(EngineException.NoQuorum.class);
        ledger.beforeCommit(entry -> {});
        LicenceNodeFixture.await(releaseDriver.engine(), EngineAvailability.OPEN);

        assertThat(releaseDriver.latestRelease(draft).state()).isEqualTo(State.PROPOSED);
        assertThat(releaseDriver.engine().models().findPublicByHash(model)).isEmpty();
        assertThat(releaseDriver.executionState(releaseDriver.submit("65")).tokens())
                .containsExactly("review");
        releaseDriver.releases().approve(COLLEAGUE, id);
        assertThat(releaseDriver.version()).isEqualTo(2);
        assertThat(releaseDriver.engine().models().findPublicByHash(model)).isPresent();
        assertThat(releaseDriver.executionState(releaseDriver.submit("65")).tokens())
                .containsExactly("examine");
        LicenceNodeFixture.assertMatchesLedger(releaseDriver.engine());
    }
}
