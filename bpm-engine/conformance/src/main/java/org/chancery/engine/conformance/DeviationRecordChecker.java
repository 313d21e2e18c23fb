package org.chancery.engine.conformance;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.chancery.engine.spi.conformance.CheckerFinding;

/**
 * Checks the recording of deviations. An authorised user proposes a reason for an earlier deviation, and another user,
 * who did not cause it, confirms. One of them must be an auditor, and neither may be the applicant. A step that breaks
 * these rules, or refers to an unknown or already recorded deviation, is itself a deviation and records nothing. These
 * steps move no tokens, and the deviation remains a finding.
 */
final class DeviationRecordChecker {

    static final String PROPOSED = "deviation-proposed";
    static final String RECORDED = "deviation-recorded";

    private static final String AUDITOR = "AUDITOR";
    private static final Set<String> ROLES = Set.of(AUDITOR, "ADMINISTRATOR");
    private static final Pattern REASON = Pattern.compile("(?U)[^\\p{Cntrl}{}\\u2028\\u2029]{10,300}");

    private final ReplayedCaseState state;
    private final FindingCollector findings;
    private final long checkableUntil;

    /** @param checkableUntil the first entry of the case that could not be checked */
    DeviationRecordChecker(ReplayedCaseState state, FindingCollector findings, long checkableUntil) {
        this.state = state;
        this.findings = findings;
        this.checkableUntil = checkableUntil;
    }

    static boolean accepts(RecordStep step) {
        return step.type().equals(PROPOSED) || step.type().equals(RECORDED);
    }

    void check(RecordStep step) {
        Optional<String> violation = findViolation(step);
        if (violation.filter(code -> isUncheckable(code, step)).isPresent()) {
            findings.add(CheckerFinding.Kind.NOT_JUDGED, step, "record-unseen", referenceDetails(step));
        } else if (violation.isPresent()) {
            findings.addDeviation(step, step.element(), violation.get(), referenceDetails(step));
        } else if (step.type().equals(PROPOSED)) {
            findings.add(CheckerFinding.Kind.PROPOSED, step, PROPOSED, proposalDetails(step));
        } else {
            findings.add(CheckerFinding.Kind.RECORDED, step, RECORDED, confirmationDetails(step));
        }
    }

    /** If the referenced entry was not checked, a missing deviation or proposal proves nothing. */
    private boolean isUncheckable(String code, RecordStep step) {
        return switch (code) {
            case "record-unfounded" ->
                entry(step, "of")
                        .filter(of -> of < step.leaf() && (checkableUntil <= of || wasModelMissing(of)))
                        .isPresent();
            case "record-unproposed" ->
                entry(step, "proposal")
                        .filter(proposal -> findings.all().stream()
                                .anyMatch(found ->
                                        found.kind() == CheckerFinding.Kind.NOT_JUDGED && found.leaf() == proposal))
                        .isPresent();
            default -> false;
        };
    }

    /** Returns whether a model needed to check the case up to this entry was missing. */
    private boolean wasModelMissing(long leaf) {
        return findings.all().stream()
                .anyMatch(found -> found.kind() == CheckerFinding.Kind.NOT_JUDGED
                        && found.code().equals("model-missing")
                        && found.leaf() <= leaf);
    }

    private static Optional<Long> entry(RecordStep step, String member) {
        return step.members().get(member) instanceof Number number ? Optional.of(number.longValue()) : Optional.empty();
    }

    private Optional<String> findViolation(RecordStep step) {
        if (step.actor().isEmpty()) {
            return Optional.of("record-nobody");
        }
        if (!ROLES.contains(step.text("role"))) {
            return Optional.of("record-role");
        }
        if (step.actor().get().key().equals(state.applicant)) {
            return Optional.of("record-own-case");
        }
        if (!REASON.matcher(step.text("ground")).matches()) {
            return Optional.of("record-ground");
        }
        if (findings.all().stream()
                .noneMatch(found -> found.kind() == CheckerFinding.Kind.DEVIATION
                        && found.leaf() < step.leaf()
                        && refersTo(found.leaf(), found.element(), found.code(), found.fingerprint(), step))) {
            return Optional.of("record-unfounded");
        }
        if (findingsFor(CheckerFinding.Kind.RECORDED, step).findAny().isPresent()) {
            return Optional.of("record-again");
        }
        return step.type().equals(RECORDED) ? checkConfirmation(step) : Optional.empty();
    }

    private Optional<String> checkConfirmation(RecordStep step) {
        Optional<CheckerFinding> proposal = proposalOf(step);
        if (proposal.isEmpty()) {
            return Optional.of("record-unproposed");
        }
        if (proposal.get()
                .details()
                .get("key")
                .equals(step.actor().orElseThrow().key())) {
            return Optional.of("record-same-person");
        }
        boolean audited = step.text("role").equals(AUDITOR)
                || proposal.get().details().get("role").equals(AUDITOR);
        if (!audited) {
            return Optional.of("record-no-auditor");
        }
        boolean own = entry(step, "of")
                .map(state.deviatingActors::get)
                .filter(step.actor().orElseThrow().key()::equals)
                .isPresent();
        return own ? Optional.of("record-own-act") : Optional.empty();
    }

    /** Finds the confirmed proposal, which must match in entry, deviation and reason. */
    private Optional<CheckerFinding> proposalOf(RecordStep step) {
        return findingsFor(CheckerFinding.Kind.PROPOSED, step)
                .filter(found -> String.valueOf(found.leaf()).equals(number(step, "proposal")))
                .filter(found -> found.details().get("ground").equals(step.text("ground")))
                .findFirst();
    }

    private Stream<CheckerFinding> findingsFor(CheckerFinding.Kind kind, RecordStep step) {
        List<CheckerFinding> all = findings.all();
        return all.stream()
                .filter(found -> found.kind() == kind)
                .filter(found -> refersTo(
                        Long.parseLong(found.details().get("of")),
                        found.element(),
                        found.details().get("what"),
                        found.details().get("mark"),
                        step));
    }

    private static boolean refersTo(long leaf, String element, String code, String fingerprint, RecordStep step) {
        return String.valueOf(leaf).equals(number(step, "of"))
                && element.equals(step.element())
                && Objects.equals(code, step.text("code"))
                && step.text("mark").equals(fingerprint);
    }

    private static Map<String, String> referenceDetails(RecordStep step) {
        return Map.of("of", number(step, "of"), "what", step.text("code"));
    }

    private static Map<String, String> reasonDetails(RecordStep step) {
        Map<String, String> details = new HashMap<>(referenceDetails(step));
        details.put("mark", step.text("mark"));
        details.put("ground", step.text("ground"));
        return details;
    }

    private static Map<String, String> proposalDetails(RecordStep step) {
        RecordStep.StepActor actor = step.actor().orElseThrow();
        Map<String, String> details = reasonDetails(step);
        details.putAll(Map.of("organisation", actor.organisation(), "role", step.text("role"), "key", actor.key()));
        return details;
    }

    private Map<String, String> confirmationDetails(RecordStep step) {
        Map<String, String> proposal = proposalOf(step).orElseThrow().details();
        Map<String, String> details = reasonDetails(step);
        details.put("proposal", number(step, "proposal"));
        details.put("proposer", proposal.get("organisation") + " " + proposal.get("role"));
        details.put("confirmer", step.actor().orElseThrow().organisation() + " " + step.text("role"));
        return details;
    }

    private static String number(RecordStep step, String member) {
        return step.members().get(member) instanceof Number number ? number.toString() : "";
    }
}
