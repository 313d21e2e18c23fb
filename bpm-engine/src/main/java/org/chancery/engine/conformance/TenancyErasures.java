package org.chancery.engine.conformance;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Checks tenancy erasures (ADR 0056), which belong to no case: one user requests, another confirms the same terms, and
 * exactly the confirmed keys are destroyed. Actors get a new pseudonym in each record without a case, so the records
 * are trusted on whether these two users acted and are data officers.
 */
final class TenancyErasures {

    /** Used in place of a case name in findings. */
    static final String NAME = "households";

    private static final String REQUESTED = "tenancy-erasure-requested";
    private static final String DECLINED = "tenancy-erasure-declined";
    private static final String CONFIRMED = "tenancy-erasure-confirmed";
    private static final String ERASED = "tenancy-erased";

    /** @param confirmedBy empty until it is confirmed */
    private record Told(String keys, String ground, String requestedBy, String confirmedBy) {

        static Told by(Step step) {
            return new Told(
                    String.join(" ", step.texts("keys")),
                    step.text("ground"),
                    step.text("requestedBy"),
                    step.text("confirmedBy"));
        }

        Told confirmedBy(String person) {
            return new Told(keys, ground, requestedBy, person);
        }

        Optional<String> differenceTo(Told before) {
            if (!keys.equals(before.keys)) {
                return Optional.of("erasure-other-keys");
            }
            return equals(before) ? Optional.empty() : Optional.of("erasure-differs");
        }
    }

    /** The erasures that are neither declined nor completed on every voter, by id. */
    private final Map<String, Told> open = new TreeMap<>();

    static boolean isOne(Step step) {
        return Set.of(REQUESTED, DECLINED, CONFIRMED, ERASED).contains(step.type())
                && step.caseName().isEmpty();
    }

    Optional<Finding> apply(Step step) {
        String id = step.text("erasure");
        Told told = Told.by(step);
        Optional<String> broken = switch (step.type()) {
            case REQUESTED -> requested(id, told.confirmedBy(""));
            case ERASED -> erased(id, told, step.texts("pending").isEmpty());
            default -> decided(id, told, step.type().equals(CONFIRMED));
        };
        return broken.map(code ->
                new Finding(Finding.Kind.DEVIATION, NAME, step.leaf(), step.number(), "", code, Map.of("erasure", id)));
    }

    private Optional<String> requested(String id, Told told) {
        if (open.putIfAbsent(id, told) != null) {
            return Optional.of("erasure-again");
        }
        return told.requestedBy().isEmpty() ? Optional.of("erasure-nobody") : Optional.empty();
    }

    private Optional<String> decided(String id, Told told, boolean confirmed) {
        Told request = open.get(id);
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
        open.put(id, told);
        if (told.confirmedBy().isEmpty()) {
            return Optional.of("erasure-nobody");
        }
        return told.confirmedBy().equals(request.requestedBy())
                ? Optional.of("erasure-same-person")
                : told.confirmedBy("").differenceTo(request);
    }

    private Optional<String> erased(String id, Told told, boolean everywhere) {
        Told decision = everywhere ? open.remove(id) : open.get(id);
        return decision == null || decision.confirmedBy().isEmpty()
                ? Optional.of("erasure-unconfirmed")
                : told.differenceTo(decision);
    }

    void write(PackedOut out) {
        out.texts(open.keySet());
        open.values()
                .forEach(
                        told -> out.texts(List.of(told.keys(), told.ground(), told.requestedBy(), told.confirmedBy())));
    }

    void read(PackedIn in) {
        for (String id : in.texts()) {
            List<String> told = in.texts();
            open.put(id, new Told(told.get(0), told.get(1), told.get(2), told.get(3)));
        }
    }
}
