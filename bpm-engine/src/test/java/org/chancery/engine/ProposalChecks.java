package org.chancery.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.chancery.engine.Legislature.AT_ONCE;
import static org.chancery.engine.Legislature.COLLEAGUE;
import static org.chancery.engine.Legislature.GROUND;
import static org.chancery.engine.Legislature.refuses;
import static org.chancery.engine.casework.BareEngine.ADMIN;
import static org.chancery.engine.casework.BareEngine.ANALYST;
import static org.chancery.engine.casework.BareEngine.AUDITOR;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.chancery.engine.Enactments.Evidence;
import org.chancery.engine.Enactments.Rule;
import org.chancery.engine.Enactments.Terms;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the permissions and evidence required to propose and approve a release. */
abstract class ProposalChecks extends EnactmentChecks {

    ProposalChecks(EnactmentOffice office) {
        super(office);
    }

    @Test
    void neitherTheProposerNorAnyAuthorApprovesOrReturns() {
        String draft = law.draft();
        law.drafts().takeOver(COLLEAGUE, draft);
        law.edit(COLLEAGUE, draft, "amended", "amended twice");
        Actor third = new Actor("p-third", "it", Set.of(Actor.Role.ANALYST), Set.of());
        String id = enactments.propose(third, AT_ONCE, law.evidence(draft));

        for (Actor involved : List.of(ANALYST, COLLEAGUE, third)) {
            refuses("enactment.same-person", () -> enactments.approve(involved, id));
            refuses("enactment.same-person", () -> enactments.sendBack(involved, id, GROUND));
        }
        refuses("workbench.analysts-only", () -> enactments.approve(AUDITOR, id));
        assertThat(law.version()).isEqualTo(1);

        enactments.approve(ADMIN, id);
        assertThat(law.version()).isEqualTo(2);
        refuses("enactment.decided", () -> enactments.approve(ADMIN, id));
    }

    @Test
    void nothingIsOverwrittenOrPutInForceThatWasNotProposed() {
        String draft = law.draft();
        String rival = law.draft("name=\"Permit", "name=\"Rival");
        String stale = law.propose(draft, AT_ONCE);
        refuses("enactment.pending", () -> law.propose(rival, AT_ONCE));

        law.edit(ANALYST, draft, "amended", "smuggled");
        refuses("enactment.draft-changed", () -> enactments.approve(COLLEAGUE, stale));
        refuses("enactment.not-yours", () -> enactments.withdraw(COLLEAGUE, stale));
        enactments.withdraw(ANALYST, stale);
        law.enact(draft, AT_ONCE);

        refuses("enactment.base-replaced", () -> law.propose(rival, AT_ONCE));
        String taking = law.draft();
        Map<String, String> other =
                Map.of("other.bpmn", Legislature.files("permit").texts().get("permit.bpmn"));
        law.drafts().save(ANALYST, law.last(taking), other, Set.of());
        refuses("enactment.foreign", () -> law.propose(taking, AT_ONCE));
    }

    /** Operaton normalises attributes according to the schema, which trims surrounding spaces. */
    @ParameterizedTest
    @ValueSource(strings = {"isExecutable=\"", "<process id=\""})
    void aSpaceSmugglesNoProcessOfAnotherServiceIn(String attribute) {
        Legislature other = new Legislature(engine, law.service() + "other").founded();
        String diagram = Legislature.files(other.service()).texts().get("permit.bpmn");
        String draft = law.draft();
        law.drafts()
                .save(
                        ANALYST,
                        law.last(draft),
                        Map.of("x.bpmn", diagram.replace(attribute, attribute + " ")),
                        Set.of());

        Throwable refusal = catchThrowable(() -> law.enact(draft, AT_ONCE));

        assertThat(other.version()).isEqualTo(1);
        assertThat(refusal).hasMessageMatching("enactment.(foreign|errors).*");
    }

    @Test
    void theLeaderBelievesNoEvidenceThatItCanCheck() {
        String broken = law.draft("targetRef=\"done\"", "targetRef=\"nowhere\"");
        refuses("enactment.errors", () -> enactments.propose(ANALYST, AT_ONCE, claimed(broken, Map.of())));

        String draft = law.draft();
        Evidence other = claimed(broken, Map.of());
        Evidence swapped = new Evidence(law.last(draft), other.files(), 0, 0, Map.of(), Map.of(), Optional.empty());
        refuses("enactment.other-files", () -> enactments.propose(ANALYST, AT_ONCE, swapped));

        law.drafts().save(ANALYST, law.last(draft), Map.of("a.scenario", "whatever"), Set.of());
        for (Map<String, Boolean> played : List.of(Map.of("a.scenario", false), Map.<String, Boolean>of())) {
            refuses("enactment.scenarios", () -> enactments.propose(ANALYST, AT_ONCE, claimed(draft, played)));
        }
        refuses("enactment.unchanged", () -> law.propose(law.draft("nothing", "so"), AT_ONCE));
    }

    @Test
    void whatIsAttachedIsKeptAndStandsInTheProposalsRecord() {
        String draft = law.draft();
        Evidence found = law.evidence(draft);
        Optional<Backtests.Summary> backtest = Optional.of(new Backtests.Summary(1000, 12, 9, 3, 0));
        Evidence attached = new Evidence(found.revision(), found.files(), 0, 0, found.changes(), Map.of(), backtest);

        String id = enactments.propose(ANALYST, AT_ONCE, attached);

        assertThat(law.newest(draft).evidence()).isEqualTo(attached);
        assertThat(law.told("enactment-proposed", id).getFirst())
                .contains(
                        "\"COSMETIC\":1",
                        "\"cases\":1000",
                        "\"worse\":3",
                        Legislature.files(law.service()).hash());
    }

    private Evidence claimed(String draft, Map<String, Boolean> scenarios) {
        String files = law.drafts().files(ANALYST, law.last(draft)).hash();
        return new Evidence(law.last(draft), files, 0, 0, Map.of(), scenarios, Optional.empty());
    }

    @Test
    void aGroundCitesLawsButHoldsNoTelephoneNumber() {
        Terms telling = new Terms("As 2026/1380 0138000 asks", Optional.empty(), Rule.KEEP, Optional.empty(), Map.of());
        refuses("deviation.ground-number", () -> law.propose(law.draft(), telling));
    }
}
