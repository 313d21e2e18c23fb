package org.chancery.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.chancery.engine.ReleaseNodeFixture.EAST;
import static org.chancery.engine.ReleaseNodeFixture.WEST;
import static org.chancery.engine.ReleaseWorkflowFixture.REASON;
import static org.chancery.engine.ReleaseWorkflowFixture.assertRejected;
import static org.chancery.engine.fixtures.TestActors.ANALYST;
import static org.chancery.engine.fixtures.TestActors.AUDITOR;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.chancery.engine.api.admin.ProcessAdminService;
import org.chancery.engine.api.admin.ProcessAdminService.Mapping;
import org.chancery.engine.api.cases.CaseService;
import org.chancery.engine.api.workbench.ReleaseService;
import org.chancery.engine.api.workbench.ReleaseService.MigrationPolicy;
import org.chancery.engine.api.workbench.ReleaseService.Terms;
import org.junit.jupiter.api.Test;

/** Tests the effect of a release on open cases. */
abstract class ReleaseMigrationChecks extends AbstractReleaseChecks {

    private static final Map<String, String> RENAMED = Map.of("review", "examine");

    ReleaseMigrationChecks(ReleaseNodeFixture fixture) {
        super(fixture);
    }

    @Test
    void casesOfAllShardsAreMigratedByTheMappingInBothNames() throws InterruptedException {
        List<String> open = List.of(releaseDriver.submit(WEST), releaseDriver.submit(EAST));
        String draft = releaseDriver.createDraft("\"review\"", "\"examine\"");
        assertThat(releases.mappings(AUDITOR, releaseDriver.lastRevision(draft), Map.of()))
                .containsExactly(new Mapping(
                        "review", 2, Optional.empty(), List.of("examine"), Optional.of("operation.unmapped")));
        assertRejected("release.mapping", () -> releaseDriver.propose(draft, migrationTerms(Map.of())));
        assertRejected(
                "operation.invalid-mapping",
                () -> releaseDriver.propose(draft, migrationTerms(Map.of("review", "confirm"))));

        String id = releaseDriver.release(draft, migrationTerms(RENAMED));
        fixture.awaitCondition(
                "both are migrated", () -> releases.progress(ANALYST, id).done() == 2);

        assertThat(releases.progress(ANALYST, id).batches()).hasSize(1);
        for (String number : open) {
            assertThat(releaseDriver.executionState(number))
                    .extracting(ProcessAdminService.ExecutionState::version, ProcessAdminService.ExecutionState::tokens)
                    .containsExactly(2, List.of("examine"));
            CaseService.Step step = RelocationServiceFixture.steps(engine, number, "version-changed")
                    .getFirst();
            assertThat(step.details())
                    .containsEntry("release", id)
                    .containsKeys("proposer", "approver")
                    .containsEntry("approved", true);
        }
    }

    private static Terms migrationTerms(Map<String, String> renamed) {
        return new Terms(REASON, Optional.empty(), MigrationPolicy.MIGRATE, Optional.empty(), renamed);
    }

    @Test
    void onTheCutOverDayThoseStillOpenAreMigratedAndOneThatCannotBeStays() throws InterruptedException {
        String stuck = releaseDriver.submit(WEST);
        String further = releaseDriver.submit(WEST);
        String ended = releaseDriver.submit(WEST);
        Terms terms = new Terms(REASON, Optional.empty(), MigrationPolicy.CUT_OVER, Optional.of(monday), Map.of());
        String id = releaseDriver.release(releaseDriver.createDraft("\"review\"", "\"examine\""), terms);
        Stream.of(further, ended, ended).forEach(number -> RelocationServiceFixture.decide(engine, number, "yes"));
        assertThat(releaseDriver.executionState(releaseDriver.submit(WEST)).version())
                .isEqualTo(2);
        assertThat(releaseDriver.executionState(further).version()).isEqualTo(1);
        assertRejected(
                "release.cut-over-pending",
                () -> releaseDriver.propose(releaseDriver.createDraft(), migrationTerms(Map.of())));

        setClock(startOfDay(monday));
        fixture.awaitCondition("the batch is over", () -> {
            ReleaseService.Progress progress = releases.progress(ANALYST, id);
            return progress.done() + progress.failed() == 2;
        });

        assertThat(releases.progress(ANALYST, id).total()).isEqualTo(2);
        assertThat(Stream.of(stuck, further, ended))
                .map(number -> releaseDriver.executionState(number).version())
                .containsExactly(1, 2, 1);
        assertThat(engine.processAdmin()
                        .failures(
                                AUDITOR,
                                releases.progress(ANALYST, id).batches().getFirst()))
                .containsExactly(new ProcessAdminService.Failure(stuck, "operation.unmapped", "review"));
    }
}
