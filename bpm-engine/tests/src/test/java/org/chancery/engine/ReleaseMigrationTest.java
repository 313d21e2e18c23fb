package org.chancery.engine;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.chancery.engine.fixtures.TestActors.ANALYST;
import static org.chancery.engine.fixtures.TestActors.AUDITOR;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.LongStream;
import org.chancery.audit.conformance.ConformanceChecker;
import org.chancery.engine.api.admin.ProcessAdminService.Request;
import org.chancery.engine.api.model.ModelRevisionRef;
import org.chancery.engine.api.workbench.ReleaseService;
import org.chancery.engine.api.workbench.ReleaseService.MigrationPolicy;
import org.chancery.engine.api.workbench.ReleaseService.Terms;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that witnesses accept a migration that a release has approved. */
class ReleaseMigrationTest {

    @Test
    void migrationStartsAfterARestartAndLeavesNothingToRecord(@TempDir Path directory) throws InterruptedException {
        try (ProcessAdminFixture fixture = new ProcessAdminFixture(directory)) {
            String number = fixture.submitAndRunJobs();
            ReleaseWorkflowFixture releaseDriver = new ReleaseWorkflowFixture(fixture.engine, "letter");
            String draft = releaseDriver
                    .drafts()
                    .createFromVersion(ANALYST, new ModelRevisionRef.DeployedVersion("letter", 1), "Other words");
            releaseDriver
                    .drafts()
                    .save(
                            ANALYST,
                            releaseDriver.lastRevision(draft),
                            Map.of("letter.bpmn", ProcessAdminFixture.BPMN.replace("\"review\"", "\"examine\"")),
                            Set.of());
            String id = releaseDriver.release(
                    draft,
                    new Terms(
                            ReleaseWorkflowFixture.REASON,
                            Optional.empty(),
                            MigrationPolicy.MIGRATE,
                            Optional.empty(),
                            Map.of("review", "examine")));
            fixture.engine.close();
            fixture.start();
            ReleaseService releases = fixture.engine.service(ReleaseService.class);
            LicenceNodeFixture.awaitCondition(
                    "it is migrated", () -> releases.progress(AUDITOR, id).done() == 1);
            assertThat(fixture.conformanceFindings()).isEmpty();
            assertThat(fixture.tokens(number)).containsExactly("examine");

            ConformanceChecker misled = fixture.engine.newConformanceChecker();
            assertThat(LongStream.range(0, fixture.engine.ledger().head().size())
                            .mapToObj(leaf -> misled.check(
                                    leaf,
                                    new String(fixture.engine.ledger().record(leaf), UTF_8)
                                            .replace("\"renamed\":{\"review\":\"examine\"}", "\"renamed\":{}")
                                            .getBytes(UTF_8)))
                            .flatMap(List::stream))
                    .as("if the release had approved another mapping")
                    .anyMatch(finding -> finding.toString().contains("was migrated manually"));

            Request proposal = Request.proposal(
                    fixture.batch(releases.progress(AUDITOR, id).batches().getFirst()));
            assertThat(fixture.operations().dryRun(AUDITOR, proposal).items()).isEmpty();
        }
    }
}
