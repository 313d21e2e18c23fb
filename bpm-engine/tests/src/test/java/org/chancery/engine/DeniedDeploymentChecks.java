package org.chancery.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.chancery.engine.ReleaseWorkflowFixture.IMMEDIATELY;
import static org.chancery.engine.ReleaseWorkflowFixture.assertRejected;
import static org.chancery.engine.fixtures.TestActors.ADMIN;
import static org.chancery.engine.fixtures.TestActors.AMR_LI;
import static org.chancery.engine.fixtures.TestActors.ANALYST;
import static org.chancery.engine.fixtures.TestActors.AUDITOR;
import static org.chancery.engine.fixtures.TestActors.FOUNDER;

import java.time.Instant;
import java.util.Set;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.model.ModelFiles;
import org.chancery.engine.api.workbench.ReleaseService.DeniedAttempt;
import org.chancery.engine.api.workbench.ReleaseService.EntryPoint;
import org.chancery.engine.api.workbench.ReleaseService.Evidence;
import org.junit.jupiter.api.Test;

/** Tests that attempts to bypass two-person approval are rejected and recorded. */
abstract class DeniedDeploymentChecks extends AbstractReleaseChecks {

    DeniedDeploymentChecks(ReleaseNodeFixture fixture) {
        super(fixture);
    }

    @Test
    void unauthorisedDeploymentIsRejectedAndRecordedOnceAnHour() {
        ModelFiles files = ReleaseWorkflowFixture.files("alone");
        String draft = releaseDriver.createDraft();
        Evidence evidence = releaseDriver.evidence(draft);
        String id = releaseDriver.propose(draft, IMMEDIATELY);
        Instant start = clock.instant();

        for (int again = 0; again < 3; again++) {
            assertRejected(
                    "release.approval-required", () -> engine.models().deploy(ADMIN, "alone", files.resources()));
            assertRejected(
                    "model.deploy-not-permitted", () -> engine.models().deploy(AMR_LI, "alone", files.resources()));
            assertRejected(
                    "workbench.analysts-only",
                    () -> releaseDriver.drafts().create(AMR_LI, "alone", "Mine", files.texts()));
            assertRejected("workbench.analysts-only", () -> releases.propose(AMR_LI, IMMEDIATELY, evidence));
            assertRejected("release.same-person", () -> releases.approve(ANALYST, id));
        }

        assertThat(releases.periods("alone")).isEmpty();
        assertRejected("audit.auditors-only", () -> releases.deniedAttempts(ANALYST));
        assertThat(releases.deniedAttempts(AUDITOR))
                .filteredOn(one -> !one.at().isBefore(start))
                .allMatch(one -> one.leaf().isPresent())
                .extracting(one -> one.by().orElseThrow(), DeniedAttempt::entryPoint)
                .containsExactlyInAnyOrder(
                        tuple(ADMIN.personId(), EntryPoint.DEPLOYMENT),
                        tuple(AMR_LI.personId(), EntryPoint.DEPLOYMENT),
                        tuple(AMR_LI.personId(), EntryPoint.IMPORT),
                        tuple(AMR_LI.personId(), EntryPoint.PROPOSAL),
                        tuple(ANALYST.personId(), EntryPoint.APPROVAL));
    }

    @Test
    void crowdOfCitizensNeitherFillsTheLedgerNorHidesAClerk() {
        Instant start = clock.instant();
        for (int citizen = 0; citizen < 40; citizen++) {
            releases.recordDeniedAttempt(
                    new Actor("p-" + citizen, "public", FOUNDER.roles(), Set.of()), EntryPoint.REST);
        }
        releases.recordDeniedAttempt(AMR_LI, EntryPoint.REST);

        assertThat(releases.deniedAttempts(AUDITOR))
                .filteredOn(one -> !one.at().isBefore(start))
                .hasSize(21)
                .anyMatch(one -> one.by().orElseThrow().equals(AMR_LI.personId()));
    }
}
