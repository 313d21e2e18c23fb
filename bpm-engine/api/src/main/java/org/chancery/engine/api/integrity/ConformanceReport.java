package org.chancery.engine.api.integrity;

import java.util.List;

/**
 * The result of checking every case in a ledger for conformance.
 *
 * @param entries the number of ledger entries checked
 * @param cases the number of cases in those entries
 * @param ended cases that have ended
 * @param conformant cases in which every step so far could be checked and is allowed by the model
 * @param withheld the steps that were accepted as premises, because they depend on values that the check could not see
 * @param findings findings for the other cases, ordered by case start and then by ledger index
 */
public record ConformanceReport(
        long entries, long cases, long ended, long conformant, long withheld, List<Finding> findings) {

    /** The severity of a finding. */
    public enum Kind {
        /** The model does not allow what was recorded. */
        DEVIATION,
        /** The public records are not sufficient for a check. */
        NOT_JUDGED,
        /** The case is open without a running clock, or its deadline passed without a recorded escalation. */
        OMISSION,
        /** Two people recorded a deviation with a reason. It still counts as a deviation. */
        RECORDED
    }

    /**
     * A conformance finding.
     *
     * @param caseName the case pseudonym; empty if not specific to one case
     * @param leaf index of the entry
     * @param element the model element; may be empty
     * @param message one sentence in the reader's language
     */
    public record Finding(Kind kind, String caseName, long leaf, String element, String message) {}

    public ConformanceReport {
        findings = List.copyOf(findings);
    }

    public long count(Kind kind) {
        return findings.stream().filter(finding -> finding.kind() == kind).count();
    }

    /** Returns the share of conformant cases per thousand, rounded down; 1,000 if there are no cases. */
    public long rate() {
        return cases == 0 ? 1_000 : conformant * 1_000 / cases;
    }
}
