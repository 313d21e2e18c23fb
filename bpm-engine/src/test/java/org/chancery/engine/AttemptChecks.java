package org.chancery.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.chancery.engine.Legislature.AT_ONCE;
import static org.chancery.engine.Legislature.refuses;
import static org.chancery.engine.casework.BareEngine.ADMIN;
import static org.chancery.engine.casework.BareEngine.AMR_LI;
import static org.chancery.engine.casework.BareEngine.ANALYST;
import static org.chancery.engine.casework.BareEngine.AUDITOR;
import static org.chancery.engine.casework.BareEngine.FOUNDER;

import java.time.Instant;
import java.util.Set;
import org.chancery.engine.Enactments.Attempt;
import org.chancery.engine.Enactments.Evidence;
import org.chancery.engine.Enactments.Way;
import org.junit.jupiter.api.Test;

/** Tests that attempts to bypass two-person approval are rejected and recorded. */
abstract class AttemptChecks extends EnactmentChecks {

    AttemptChecks(EnactmentOffice office) {
        super(office);
    }

    @Test
    void whoeverMayNotDeployIsRefusedAndRecordedOnceAnHour() {
        ModelFiles files = Legislature.files("alone");
        String draft = law.draft();
        Evidence evidence = law.evidence(draft);
        String id = law.propose(draft, AT_ONCE);
        Instant begun = clock.instant();

        for (int again = 0; again < 3; again++) {
            refuses("enactment.two-persons", () -> engine.models().deploy(ADMIN, "alone", files.resources()));
            refuses("model.deploy-not-permitted", () -> engine.models().deploy(AMR_LI, "alone", files.resources()));
            refuses("workbench.analysts-only", () -> law.drafts().create(AMR_LI, "alone", "Mine", files.texts()));
            refuses("workbench.analysts-only", () -> enactments.propose(AMR_LI, AT_ONCE, evidence));
            refuses("enactment.same-person", () -> enactments.approve(ANALYST, id));
        }

        assertThat(enactments.periods("alone")).isEmpty();
        refuses("audit.auditors-only", () -> enactments.attempts(ANALYST));
        assertThat(enactments.attempts(AUDITOR))
                .filteredOn(one -> !one.at().isBefore(begun))
                .allMatch(one -> one.leaf().isPresent())
                .extracting(one -> one.by().orElseThrow(), Attempt::way)
                .containsExactlyInAnyOrder(
                        tuple(ADMIN.personId(), Way.DEPLOYMENT),
                        tuple(AMR_LI.personId(), Way.DEPLOYMENT),
                        tuple(AMR_LI.personId(), Way.IMPORT),
                        tuple(AMR_LI.personId(), Way.PROPOSAL),
                        tuple(ANALYST.personId(), Way.APPROVAL));
    }

    @Test
    void aCrowdOfCitizensNeitherFillsTheLedgerNorHidesAClerk() {
        Instant begun = clock.instant();
        for (int citizen = 0; citizen < 40; citizen++) {
            enactments.refused(new Actor("p-" + citizen, "public", FOUNDER.roles(), Set.of()), Way.REST);
        }
        enactments.refused(AMR_LI, Way.REST);

        assertThat(enactments.attempts(AUDITOR))
                .filteredOn(one -> !one.at().isBefore(begun))
                .hasSize(21)
                .anyMatch(one -> one.by().orElseThrow().equals(AMR_LI.personId()));
    }
}
