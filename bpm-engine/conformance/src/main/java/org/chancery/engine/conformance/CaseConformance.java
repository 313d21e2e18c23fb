package org.chancery.engine.conformance;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.chancery.engine.spi.conformance.CheckerFinding;

/**
 * The conformance result for one case.
 *
 * @param caseName the case pseudonym
 * @param model the model it runs under; empty if no record identifies one
 * @param firstLeaf index of its first record
 * @param lastLeaf index of its last record
 * @param steps the number of transitions so far
 * @param ended the end time; empty while it is running
 * @param findings in log order
 * @param premises what was accepted without a check; they do not affect the verdict
 */
public record CaseConformance(
        String caseName,
        Optional<ModelRef> model,
        long firstLeaf,
        long lastLeaf,
        long steps,
        Optional<Instant> ended,
        List<CheckerFinding> findings,
        List<CheckerFinding> premises) {

    /** The overall verdict for a case. */
    public enum Verdict {
        /** Everything so far conforms to the model. */
        CONFORMANT,
        /** Something happened that the model does not allow. */
        DEVIATED,
        /** The case deviated, but two people have recorded each deviation with a reason. */
        RECORDED,
        /** No open deviation was found, but not everything could be checked. */
        NOT_JUDGED
    }

    public CaseConformance {
        findings = List.copyOf(findings);
        premises = List.copyOf(premises);
    }

    public Verdict verdict() {
        if (deviations().stream().anyMatch(this::isOpen)) {
            return Verdict.DEVIATED;
        }
        if (!unchecked().isEmpty()) {
            return Verdict.NOT_JUDGED;
        }
        return deviations().isEmpty() ? Verdict.CONFORMANT : Verdict.RECORDED;
    }

    public List<CheckerFinding> deviations() {
        return ofKind(CheckerFinding.Kind.DEVIATION);
    }

    /** Returns whether the deviation has not been recorded yet. */
    public boolean isOpen(CheckerFinding deviation) {
        return recorded().stream().noneMatch(confirmation -> confirmation.records(deviation));
    }

    /** Returns the valid confirmations that record deviations. */
    public List<CheckerFinding> recorded() {
        return ofKind(CheckerFinding.Kind.RECORDED);
    }

    public List<CheckerFinding> unchecked() {
        return ofKind(CheckerFinding.Kind.NOT_JUDGED);
    }

    public List<CheckerFinding> omissions() {
        return ofKind(CheckerFinding.Kind.OMISSION);
    }

    private List<CheckerFinding> ofKind(CheckerFinding.Kind kind) {
        return findings.stream().filter(finding -> finding.kind() == kind).toList();
    }
}
