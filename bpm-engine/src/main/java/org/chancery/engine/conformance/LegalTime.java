package org.chancery.engine.conformance;

import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.chancery.ledger.ToldClock;

/** Checks that a case's deadlines follow from its limits, pauses and calendar, and only its office moved them. */
final class LegalTime {

    private static final Set<String> BY_PERSONS = Set.of("clock-paused", "clock-resumed", "clock-extended");

    private final ToldClock clock = new ToldClock();
    private final CaseState state;
    private final Findings findings;

    LegalTime(CaseState state, Findings findings) {
        this.state = state;
        this.findings = findings;
    }

    static boolean isTold(Step step) {
        return ToldClock.concerns(step.type());
    }

    void judge(Step step) {
        if (step.type().equals("deadlines")) {
            state.dueUntil = Clocks.latest(step.facts().values());
        }
        if (BY_PERSONS.contains(step.type())) {
            clock.office()
                    .filter(office -> !isOf(office, step))
                    .ifPresent(office -> findings.deviation(step, "", "clock-actor", Map.of("office", office)));
        }
        clock.told(step.members(), step.recorded()).forEach(objection -> found(step, objection));
    }

    private boolean isOf(String office, Step step) {
        return step.actor()
                .filter(who -> !who.key().equals(state.applicant))
                .filter(who -> office.equals(who.organisation()) || office.startsWith(who.organisation() + "-"))
                .isPresent();
    }

    /** @param last the record's last step; empty if none was checked */
    void endOfRecord(Optional<Step> last) {
        clock.endOfRecord().ifPresent(objection -> last.ifPresent(step -> found(step, objection)));
    }

    private void found(Step step, ToldClock.Objection objection) {
        String code = switch (objection.fault()) {
            case DATE -> "clock-date";
            case PAUSE -> "clock-pause";
            case EXTENSION -> "clock-extension";
            case TIME -> "clock-time";
            case ESCALATION -> "clock-escalation";
            case INCOMPLETE -> "clock-incomplete";
        };
        findings.deviation(step, "", code, objection.details());
    }
}
