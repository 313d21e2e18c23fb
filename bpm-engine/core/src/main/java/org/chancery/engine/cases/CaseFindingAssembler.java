package org.chancery.engine.cases;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.chancery.engine.api.cases.CaseCertificationService.Confirmation;
import org.chancery.engine.api.cases.CaseCertificationService.Finding;
import org.chancery.engine.api.cases.CaseCertificationService.FindingRef;
import org.chancery.engine.api.cases.CaseCertificationService.Proposal;
import org.chancery.engine.conformance.CaseConformance;
import org.chancery.engine.spi.conformance.CheckerFinding;

/** Combines a checker's findings for a case with the user identities that only the office's registers hold. */
final class CaseFindingAssembler {

    private final CaseConformance result;
    private final DeviationRepository repository;

    CaseFindingAssembler(CaseConformance result, DeviationRepository repository) {
        this.result = result;
        this.repository = repository;
    }

    List<Finding> assemble() {
        List<Finding> all = new ArrayList<>();
        for (CheckerFinding finding : result.findings()) {
            if (finding.kind() == CheckerFinding.Kind.DEVIATION || finding.kind() == CheckerFinding.Kind.NOT_JUDGED) {
                all.add(toFinding(finding));
            }
        }
        return all;
    }

    private Finding toFinding(CheckerFinding finding) {
        boolean deviation = finding.kind() == CheckerFinding.Kind.DEVIATION;
        FindingRef ref = DefaultCaseCertificationService.toRef(finding);
        List<DeviationRepository.ProposedReason> proposed = deviation ? repository.findReasons(ref) : List.of();
        List<Proposal> proposals = proposed.stream()
                .flatMap(reason -> findProposal(finding, reason).stream())
                .toList();
        return new Finding(
                ref,
                deviation,
                WitnessFindingDescriber.messages(finding),
                proposals,
                deviation ? findConfirmation(finding, ref) : Optional.empty());
    }

    /** Returns the proposal once the checker has read its ledger entry. */
    private Optional<Proposal> findProposal(CheckerFinding deviation, DeviationRepository.ProposedReason proposed) {
        return result.findings().stream()
                .filter(candidate ->
                        candidate.kind() == CheckerFinding.Kind.PROPOSED && deviation.isReferencedBy(candidate))
                .filter(candidate ->
                        proposed.reason().equals(candidate.details().get("ground")))
                .findFirst()
                .map(candidate -> new Proposal(candidate.leaf(), proposed.by(), proposed.reason()));
    }

    private Optional<Confirmation> findConfirmation(CheckerFinding deviation, FindingRef ref) {
        return result.recorded().stream()
                .filter(candidate -> candidate.records(deviation))
                .findFirst()
                .flatMap(candidate -> repository
                        .findConfirmation(ref)
                        .map(confirmed -> new Confirmation(
                                candidate.leaf(),
                                confirmed.by(),
                                Long.parseLong(candidate.details().get("proposal")))));
    }
}
