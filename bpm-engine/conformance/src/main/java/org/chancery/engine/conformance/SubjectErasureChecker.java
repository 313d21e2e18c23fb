package org.chancery.engine.conformance;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.chancery.engine.api.erasure.SubjectErasure;
import org.chancery.engine.spi.conformance.CheckerFinding;

/**
 * Checks the erasures of subject keys that belong to no case: one user requests, another confirms the same terms, and
 * exactly the confirmed keys are destroyed. Actors get a new pseudonym in each record without a case, so the records
 * are trusted on whether these two users acted and are data officers.
 */
final class SubjectErasureChecker {

    /** Used in place of a case name in findings. */
    private static final String NAME = "erasures";

    private static final String REQUESTED = "subject-erasure-requested";
    private static final String DECLINED = "subject-erasure-declined";
    private static final String CONFIRMED = "subject-erasure-confirmed";
    private static final String ERASED = "subject-erased";

    /** @param confirmedBy empty until it is confirmed */
    private record ErasureTerms(String kind, String keys, String legalBasis, String requestedBy, String confirmedBy) {

        static ErasureTerms of(RecordStep step) {
            return new ErasureTerms(
                    step.text("kind"),
                    String.join(" ", step.texts("keys")),
                    step.text("ground"),
                    step.text("requestedBy"),
                    step.text("confirmedBy"));
        }

        ErasureTerms withConfirmer(String person) {
            return new ErasureTerms(kind, keys, legalBasis, requestedBy, person);
        }

        Optional<String> differenceTo(ErasureTerms before) {
            if (!keys.equals(before.keys)) {
                return Optional.of("erasure-other-keys");
            }
            return equals(before) ? Optional.empty() : Optional.of("erasure-differs");
        }
    }

    /** The erasures that are neither declined nor completed on every voter, by id. */
    private final Map<String, ErasureTerms> open = new TreeMap<>();

    static boolean accepts(RecordStep step) {
        return Set.of(REQUESTED, DECLINED, CONFIRMED, ERASED).contains(step.type())
                && step.caseName().isEmpty();
    }

    Optional<CheckerFinding> apply(RecordStep step) {
        String id = step.text("erasure");
        ErasureTerms terms = ErasureTerms.of(step);
        Optional<String> violation = switch (step.type()) {
            case REQUESTED -> checkRequest(id, terms.withConfirmer(""));
            case ERASED -> checkExecution(id, terms, step.texts("pending").isEmpty());
            default -> checkDecision(id, terms, step.type().equals(CONFIRMED), isByOwner(step));
        };
        return violation.map(code -> new CheckerFinding(
                CheckerFinding.Kind.DEVIATION, NAME, step.leaf(), step.number(), "", code, Map.of("erasure", id)));
    }

    /** Only a vault is erased without a second person. */
    private static boolean isByOwner(RecordStep step) {
        return step.text("kind").equals("vault")
                && step.text("confirmedBy").equals(SubjectErasure.OWNER)
                && step.text("ground").equals("PERSON_REQUEST");
    }

    private Optional<String> checkRequest(String id, ErasureTerms terms) {
        if (open.putIfAbsent(id, terms) != null) {
            return Optional.of("erasure-again");
        }
        return terms.requestedBy().isEmpty() ? Optional.of("erasure-nobody") : Optional.empty();
    }

    private Optional<String> checkDecision(String id, ErasureTerms terms, boolean confirmed, boolean byOwner) {
        ErasureTerms request = open.get(id);
        if (request == null) {
            return Optional.of("erasure-unrequested");
        }
        if (!request.confirmedBy().isEmpty()) {
            return Optional.of("erasure-again");
        }
        if (!confirmed) {
            open.remove(id);
            return Optional.empty();
        }
        open.put(id, terms);
        if (terms.confirmedBy().isEmpty()) {
            return Optional.of("erasure-nobody");
        }
        return !byOwner && List.of(request.requestedBy(), SubjectErasure.OWNER).contains(terms.confirmedBy())
                ? Optional.of("erasure-same-person")
                : terms.withConfirmer("").differenceTo(request);
    }

    private Optional<String> checkExecution(String id, ErasureTerms terms, boolean fullyPurged) {
        ErasureTerms decision = fullyPurged ? open.remove(id) : open.get(id);
        return decision == null || decision.confirmedBy().isEmpty()
                ? Optional.of("erasure-unconfirmed")
                : terms.differenceTo(decision);
    }

    void write(CheckerStateWriter out) {
        out.writeStrings(open.keySet());
        open.values()
                .forEach(terms -> out.writeStrings(List.of(
                        terms.kind(), terms.keys(), terms.legalBasis(), terms.requestedBy(), terms.confirmedBy())));
    }

    void read(CheckerStateReader in) {
        for (String id : in.readStrings()) {
            List<String> terms = in.readStrings();
            open.put(id, new ErasureTerms(terms.get(0), terms.get(1), terms.get(2), terms.get(3), terms.get(4)));
        }
    }
}
