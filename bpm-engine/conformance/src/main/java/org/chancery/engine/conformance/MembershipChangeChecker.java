package org.chancery.engine.conformance;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.chancery.engine.spi.conformance.CheckerFinding;

/**
 * Checks cluster membership changes (ADR 0023), which belong to no case: one administrator proposes, and another on a
 * different node confirms the same change. The nodes verify the signatures themselves, since they know each other's
 * keys.
 */
final class MembershipChangeChecker {

    /** Used in place of a case name in findings. */
    static final String NAME = "nodes";

    private static final String PROPOSED = "nodes-proposed";
    private static final String DECLINED = "nodes-declined";
    private static final String CONFIRMED = "nodes-confirmed";

    /** The undecided proposals, by signature. */
    private final Map<String, String> proposed = new HashMap<>();

    static boolean accepts(RecordStep step) {
        return Set.of(PROPOSED, DECLINED, CONFIRMED).contains(step.type());
    }

    Optional<CheckerFinding> apply(RecordStep step) {
        Map<String, Object> proposal = step.object("proposed");
        String signature = String.valueOf(proposal.get("signature"));
        switch (step.type()) {
            case PROPOSED -> proposed.put(signature, changeText(step));
            case DECLINED -> proposed.remove(signature);
            default -> {
                Map<String, Object> confirmation = step.object("confirmed");
                String before = proposed.remove(signature);
                if (!changeText(step).equals(before)) {
                    return Optional.of(deviation(step, "nodes-unproposed"));
                }
                if (proposal.get("by") == null || proposal.get("by").equals(confirmation.get("by"))) {
                    return Optional.of(deviation(step, "nodes-same-person"));
                }
                if (proposal.get("at") == null || proposal.get("at").equals(confirmation.get("at"))) {
                    return Optional.of(deviation(step, "nodes-same-member"));
                }
            }
        }
        return Optional.empty();
    }

    private static String changeText(RecordStep step) {
        return step.text("list") + "\n" + String.join("\n", step.texts("changes"));
    }

    private static CheckerFinding deviation(RecordStep step, String code) {
        return new CheckerFinding(CheckerFinding.Kind.DEVIATION, NAME, step.leaf(), step.number(), "", code, Map.of());
    }

    void write(CheckerStateWriter out) {
        List<String> signatures = List.copyOf(proposed.keySet());
        out.writeStrings(signatures)
                .writeStrings(signatures.stream().map(proposed::get).toList());
    }

    void read(CheckerStateReader in) {
        List<String> signatures = in.readStrings();
        List<String> changes = in.readStrings();
        for (int i = 0; i < signatures.size(); i++) {
            proposed.put(signatures.get(i), changes.get(i));
        }
    }
}
