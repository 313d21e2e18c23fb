package org.chancery.engine.conformance;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.chancery.engine.spi.conformance.CheckerFinding;

/**
 * Checks the erasures in one case's records (ADR 0006). One user requests an erasure, a different officer confirms it,
 * and only then are the requested keys destroyed. Applicants may request their own erasure; only officers may override
 * a hold, and must list it. These records move no tokens.
 *
 * <p>An applicant's key is shared by all their cases. In the other cases the confirmation appears without its request,
 * because records must not link cases. Such a record may destroy only the applicant's key. Its two users, legal basis
 * and overridden holds must be trusted, and the existence of the other case cannot be verified here.
 */
final class ErasureChecker {

    private static final String REQUESTED = "erasure-requested";
    private static final String DECLINED = "erasure-declined";
    private static final String CONFIRMED = "erasure-confirmed";
    private static final String ERASED = "erased";
    private static final Set<String> TRANSITION_TYPES = Set.of(REQUESTED, DECLINED, CONFIRMED, ERASED);

    private static final String OFFICER = "DATA_OFFICER";
    private static final String APPLICANT = "APPLICANT";
    private static final String OPEN = "OPEN_CASE";
    private static final String RETENTION = "RETENTION";
    private static final String RETENTION_ENDED = "RETENTION_ENDED";

    /** A transition's time is accurate only to within a second of the record's time. */
    private static final Duration TOLERANCE = Duration.ofSeconds(2);

    /** Matches the name of a commitment to a list entry. */
    private static final Pattern ENTRY = Pattern.compile(".+\\[\\d+]");

    private final ReplayedCaseState state;
    private final FindingCollector findings;
    private final Map<String, RecordStep> requested = new HashMap<>();
    private final Map<String, RecordStep> confirmed = new HashMap<>();
    private final Set<String> decided = new HashSet<>();

    /** The latest entry that changed a list of persons and may have emptied slots. */
    private long lastListChange = -1;

    ErasureChecker(ReplayedCaseState state, FindingCollector findings) {
        this.state = state;
        this.findings = findings;
    }

    /**
     * Checks the step if it belongs to an erasure.
     *
     * @param incomplete whether part of the case could not be checked
     * @return whether it is an erasure step
     */
    boolean tryCheck(RecordStep step, boolean incomplete) {
        if (step.type().equals("entered")
                && step.object("set").keySet().stream()
                        .anyMatch(field -> ENTRY.matcher(field).matches())) {
            lastListChange = step.leaf();
        }
        if (!TRANSITION_TYPES.contains(step.type())) {
            return false;
        }
        Optional<String> violation = state.applicant.isEmpty() && incomplete
                ? Optional.of("erasure-unseen") // even the applicant is unknown
                : findViolation(step, incomplete);
        boolean uncheckable = violation
                .filter(code -> code.equals("erasure-unstated") || code.equals("erasure-unseen"))
                .isPresent();
        Map<String, String> details = Map.of("erasure", step.text("erasure"));
        if (uncheckable) {
            findings.add(CheckerFinding.Kind.NOT_JUDGED, step.leaf(), step.number(), "", violation.get(), details);
        } else {
            violation.ifPresent(code -> findings.addDeviation(step, "", code, details));
        }
        return true;
    }

    private Optional<String> findViolation(RecordStep step, boolean incomplete) {
        String id = step.text("erasure");
        return switch (step.type()) {
            case REQUESTED -> {
                boolean duplicate = requested.putIfAbsent(id, step) != null;
                yield duplicate ? Optional.of("erasure-again") : checkRequest(step);
            }
            case DECLINED -> {
                boolean duplicate = !decided.add(id);
                yield duplicate ? Optional.of("erasure-again") : checkDecline(step, incomplete);
            }
            case CONFIRMED -> {
                boolean duplicate = !decided.add(id);
                confirmed.putIfAbsent(id, step);
                yield duplicate ? Optional.of("erasure-again") : checkConfirmation(step, incomplete);
            }
            default -> checkExecution(step, incomplete);
        };
    }

    private Optional<String> checkRequest(RecordStep step) {
        Optional<String> actorViolation = checkActor(step, "requestedBy");
        if (actorViolation.isPresent()) {
            return actorViolation;
        }
        if (step.text("role").isEmpty() || step.text("person").isEmpty()) {
            return Optional.of("erasure-unstated");
        }
        Set<String> keys = texts(step, "keys");
        boolean keysMatch = keys.contains(step.text("person")) && !wronglyIncludesApplicant(keys, step.text("person"));
        return checkRequesterRole(step).or(() -> keysMatch ? Optional.empty() : Optional.of("erasure-other-keys"));
    }

    private Optional<String> checkRequesterRole(RecordStep step) {
        boolean own = step.text("requestedBy").equals(state.applicant);
        return switch (step.text("role")) {
            case OFFICER ->
                own || state.partySubjects.containsKey(step.text("requestedBy"))
                        ? Optional.of("erasure-own-case")
                        : Optional.empty();
            case APPLICANT -> {
                String subject = own ? state.applicant : state.partySubjects.get(step.text("requestedBy"));
                if (!step.text("person").equals(subject)) {
                    yield Optional.of("erasure-not-own");
                }
                yield texts(step, "despite").isEmpty() ? Optional.empty() : Optional.of("erasure-despite");
            }
            default -> Optional.of("erasure-role");
        };
    }

    /** The applicant's key must not be erased as part of another person's erasure. */
    private boolean wronglyIncludesApplicant(Set<String> keys, String person) {
        return !person.equals(state.applicant) && keys.contains(state.applicant);
    }

    /** The requester may withdraw in their original role; otherwise only an officer may decline. */
    private Optional<String> checkDecline(RecordStep step, boolean incomplete) {
        RecordStep request = requested.get(step.text("erasure"));
        if (request == null) {
            return uncheckedOr("erasure-unrequested", incomplete);
        }
        if (step.actor().isEmpty()) {
            return Optional.of("erasure-nobody");
        }
        if (step.text("role").isEmpty()) {
            return Optional.of("erasure-unstated");
        }
        String by = step.actor().get().key();
        boolean withdrawal = by.equals(request.text("requestedBy"));
        if (!step.text("role").equals(withdrawal ? request.text("role") : OFFICER)) {
            return Optional.of("erasure-role");
        }
        return by.equals(state.applicant) && !withdrawal
                ? Optional.of("erasure-own-case")
                : checkSameTerms(step, request);
    }

    private Optional<String> checkConfirmation(RecordStep step, boolean incomplete) {
        if (step.text("confirmedBy").isEmpty()) {
            return Optional.of("erasure-nobody");
        }
        if (step.text("confirmedBy").equals(step.text("requestedBy"))) {
            return Optional.of("erasure-same-person");
        }
        if (step.text("confirmedBy").equals(state.applicant)) {
            return Optional.of("erasure-own-case");
        }
        RecordStep request = requested.get(step.text("erasure"));
        if (request == null) {
            boolean ofAnotherCase = texts(step, "keys").equals(Set.of(state.applicant));
            return ofAnotherCase
                    ? checkCrossCaseConfirmation(step, incomplete)
                    : uncheckedOr("erasure-unrequested", incomplete);
        }
        return checkActor(step, "confirmedBy")
                .or(() -> checkSameTerms(step, request))
                .or(() -> checkRoleAndKeys(step, request))
                .or(() -> incomplete ? Optional.empty() : checkHolds(step, texts(step, "despite")));
    }

    /**
     * Checks a confirmation made in another case, whose existence cannot be verified. The overridden holds cover all
     * the cases, and this one may have ended since it was assessed as open.
     */
    private Optional<String> checkCrossCaseConfirmation(RecordStep step, boolean incomplete) {
        if (step.text("role").isEmpty()) {
            return Optional.of("erasure-unstated");
        }
        if (!step.text("role").equals(OFFICER)) {
            return Optional.of("erasure-role");
        }
        Set<String> overridden = new HashSet<>(texts(step, "despite"));
        if (overridden.contains(OPEN)) {
            overridden.add(RETENTION);
        }
        return incomplete ? Optional.empty() : checkHolds(step, overridden);
    }

    private Optional<String> checkRoleAndKeys(RecordStep step, RecordStep request) {
        String person = request.text("person");
        if (step.text("role").isEmpty() || person.isEmpty()) {
            return Optional.of("erasure-unstated");
        }
        if (!step.text("role").equals(OFFICER)) {
            return Optional.of("erasure-role");
        }
        Set<String> keys = texts(step, "keys");
        boolean emptiedSince = lastListChange > request.leaf();
        boolean keysMatch = emptiedSince
                ? keys.contains(person) && !wronglyIncludesApplicant(keys, person)
                : keys.equals(texts(request, "keys"));
        return keysMatch ? Optional.empty() : Optional.of("erasure-other-keys");
    }

    private Optional<String> checkHolds(RecordStep step, Set<String> overridden) {
        boolean underRetention = isUnderRetention(step.at());
        if (step.text("ground").equals(RETENTION_ENDED)
                && (!state.ended || underRetention || retention().isEmpty())) {
            return Optional.of("erasure-retention");
        }
        boolean open = !state.ended && !overridden.contains(OPEN);
        return open || underRetention && !overridden.contains(RETENTION)
                ? Optional.of("erasure-held")
                : Optional.empty();
    }

    private boolean isUnderRetention(Instant at) {
        return state.retentionStart
                .flatMap(end ->
                        retention().filter(time -> Duration.between(end, at).compareTo(time.minus(TOLERANCE)) < 0))
                .isPresent();
    }

    private Optional<Duration> retention() {
        return state.root().flatMap(scope -> scope.model.retention());
    }

    private Optional<String> checkExecution(RecordStep step, boolean incomplete) {
        RecordStep decision = confirmed.get(step.text("erasure"));
        if (decision == null) {
            return uncheckedOr("erasure-unconfirmed", incomplete);
        }
        if (!texts(step, "keys").equals(texts(decision, "keys"))) {
            return Optional.of("erasure-other-keys");
        }
        boolean same = step.text("confirmedBy").equals(decision.text("confirmedBy"));
        return same ? checkSameTerms(step, decision) : Optional.of("erasure-differs");
    }

    /** Each later step must repeat the requester, legal basis and overridden holds. */
    private static Optional<String> checkSameTerms(RecordStep step, RecordStep before) {
        boolean same = step.text("requestedBy").equals(before.text("requestedBy"))
                && step.text("ground").equals(before.text("ground"))
                && texts(step, "despite").equals(texts(before, "despite"));
        return same ? Optional.empty() : Optional.of("erasure-differs");
    }

    /** The user named in the step must be its actor. */
    private static Optional<String> checkActor(RecordStep step, String member) {
        if (step.actor().isEmpty() || step.text(member).isEmpty()) {
            return Optional.of("erasure-nobody");
        }
        boolean own = step.actor().get().key().equals(step.text(member));
        return own ? Optional.empty() : Optional.of("erasure-other-name");
    }

    /** Without the whole case, a missing earlier step is uncheckable rather than a deviation. */
    private static Optional<String> uncheckedOr(String code, boolean incomplete) {
        return Optional.of(incomplete ? "erasure-unseen" : code);
    }

    private static Set<String> texts(RecordStep step, String member) {
        return step.members().get(member) instanceof List<?> list
                ? list.stream().map(Objects::toString).collect(Collectors.toSet())
                : Set.of();
    }
}
