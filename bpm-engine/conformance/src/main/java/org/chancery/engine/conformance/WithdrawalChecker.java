package org.chancery.engine.conformance;

import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Checks that only the applicant withdraws an application, and only before the case has an outcome or has completed a
 * template with a lasting effect. The engine also refuses after workers and other handlers, whose effects are unknown.
 */
final class WithdrawalChecker {

    private static final Set<String> UNDECIDED = Set.of("OPEN", "SUPPLEMENT_ASKED");
    static final Set<String> LASTING = Stream.concat(
                    Stream.of("issue", "openCase", "sendMessage"),
                    ModuleCheckerRunner.EXTENSIONS.stream().flatMap(module -> module.lastingTemplates().stream()))
            .collect(Collectors.toUnmodifiableSet());

    private final ReplayedCaseState state;
    private final FindingCollector findings;
    private boolean decided;
    private boolean lastingEffect;
    private boolean openedByCase;

    WithdrawalChecker(ReplayedCaseState state, FindingCollector findings) {
        this.state = state;
        this.findings = findings;
    }

    void onStatus(RecordStep step) {
        decided = !UNDECIDED.contains(String.valueOf(step.facts().get("status")));
    }

    boolean isDecided() {
        return decided;
    }

    void onCompleted(ReplayedActivity activity) {
        lastingEffect |= !activity.multiInstanceBody
                && activity.node
                        .handlerCall()
                        .filter(call -> LASTING.contains(call.name()))
                        .isPresent();
    }

    void onOpenedByCase() {
        openedByCase = true;
    }

    void check(RecordStep step) {
        boolean byApplicant = !state.applicant.isEmpty()
                && step.actor()
                        .filter(actor -> actor.key().equals(state.applicant))
                        .isPresent();
        if (!byApplicant || openedByCase) {
            findings.addDeviation(step, "", "withdrawn-by-other", Map.of());
        } else if (decided || lastingEffect || state.ended) {
            findings.addDeviation(step, "", "withdrawn-too-late", Map.of());
        }
    }
}
