package org.chancery.engine.conformance;

import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.chancery.audit.SlaClockVerifier;

/** Checks that a case's deadlines follow from its limits, pauses and calendar, and only its office moved them. */
final class SlaConformanceChecker {

    private static final Set<String> USER_TRANSITIONS = Set.of("clock-paused", "clock-resumed", "clock-extended");

    private final SlaClockVerifier verifier = new SlaClockVerifier();
    private final ReplayedCaseState state;
    private final FindingCollector findings;

    SlaConformanceChecker(ReplayedCaseState state, FindingCollector findings) {
        this.state = state;
        this.findings = findings;
    }

    static boolean accepts(RecordStep step) {
        return SlaClockVerifier.isClockTransition(step.type());
    }

    void check(RecordStep step) {
        if (step.type().equals("deadlines")) {
            state.dueUntil = EventTimingChecker.latestDate(step.facts().values());
        }
        if (USER_TRANSITIONS.contains(step.type())) {
            verifier.office()
                    .filter(office -> !isActorOfOffice(office, step))
                    .ifPresent(office -> findings.addDeviation(step, "", "clock-actor", Map.of("office", office)));
        }
        verifier.apply(step.members(), step.recorded()).forEach(violation -> report(step, violation));
    }

    private boolean isActorOfOffice(String office, RecordStep step) {
        return step.actor()
                .filter(actor -> !actor.key().equals(state.applicant))
                .filter(actor -> office.equals(actor.organisation()) || office.startsWith(actor.organisation() + "-"))
                .isPresent();
    }

    /** @param last the record's last step; empty if none was checked */
    void endOfRecord(Optional<RecordStep> last) {
        verifier.endRecord().ifPresent(violation -> last.ifPresent(step -> report(step, violation)));
    }

    private void report(RecordStep step, SlaClockVerifier.Violation violation) {
        String code = switch (violation.type()) {
            case DATE -> "clock-date";
            case PAUSE -> "clock-pause";
            case EXTENSION -> "clock-extension";
            case TIME -> "clock-time";
            case ESCALATION -> "clock-escalation";
            case INCOMPLETE -> "clock-incomplete";
        };
        findings.addDeviation(step, "", code, violation.details());
    }
}
