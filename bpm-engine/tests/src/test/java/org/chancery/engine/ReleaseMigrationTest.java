package org.chancery.engine;

import org.chancery.engine.api.admin.ProcessAdminService.Request;
import static org.assertj.core.api.Assertions.assertThat;
import static org.chancery.engine.fixtures.TestActors.ANALYST;
import static org.chancery.engine.fixtures.TestActors.AUDITOR;

import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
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
                            Map.of("letter_en.properties", "title=Note"),
                            Set.of());
            String id = releaseDriver.release(
                    draft,
                    new Terms(
                            ReleaseWorkflowFixture.REASON,
                            Optional.empty(),
                            MigrationPolicy.MIGRATE,
                            Optional.empty(),
                            Map.of()));
            fixture.engine.close();
            fixture.start();
            ReleaseService releases = fixture.engine.service(ReleaseService.class);
            LicenceNodeFixture.awaitCondition(
                    "it is migrated", () -> releases.progress(AUDITOR, id).done() == 1);
            assertThat(fixture.conformanceFindings()).isEmpty();

            Request proposal = Request.proposal(
                    fixture.batch(releases.progress(AUDITOR, id).batches().getFirst()));
            assertThat(fixture.operations().dryRun(AUDITOR, proposal).items()).isEmpty();
            assertThat(fixture.engine.certifications().get(AUDITOR, number).findings()).isEmpty();
        }
    }
}
