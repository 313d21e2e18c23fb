package org.chancery.engine.conformance;

import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.chancery.engine.conformance.RecordStep.StepActor;

/**
 * Checks who completed a user task, as far as public records allow: their organisation, that they were the assignee,
 * and that they did not decide their own case. Records do not show whether a new party held an invitation, or
 * whether a clerk who applied for someone worked at the counter and had their consent.
 */
final class TaskAuthorizationChecker {

    /** The expression that refers to the case's applicant. */
    private static final String APPLICANT = "${applicant}";

    private final ReplayedCaseState state;
    private final FindingCollector findings;

    final SeparationOfDutiesChecker separation;
    /** The keys of those who have completed a department's task. */
    private final Set<String> officials = new HashSet<>();
    /** In an appeal, the keys of those who took part in the original case. */
    private final Set<String> recused = new HashSet<>();

    /** The key of the clerk who applied on the applicant's behalf. */
    private Optional<String> filer = Optional.empty();

    TaskAuthorizationChecker(ReplayedCaseState state, FindingCollector findings) {
        this.state = state;
        this.findings = findings;
        this.separation = new SeparationOfDutiesChecker(findings);
    }

    void trackAssignee(RecordStep step, ReplayedActivity activity) {
        activity.assignee = switch (step.type()) {
            case "claimed" -> step.actor().map(StepActor::key).orElse("");
            case "assigned" -> step.text("to");
            default -> "";
        };
        activity.assigneeOrganisation = step.type().equals("claimed")
                ? step.actor().map(StepActor::organisation).orElse("")
                : "";
    }

    /** Checks that the model has this party, and that neither it nor the person has a part in the case yet. */
    void checkJoin(RecordStep step) {
        String party = step.text("party");
        String person = step.actor().map(StepActor::key).orElse("");
        boolean declared = !party.isEmpty()
                && state.root().stream()
                        .flatMap(root -> root.model.nodes().values().stream())
                        .anyMatch(node -> node.assignment().party().equals(party));
        if (!declared
                || state.ended
                || person.isEmpty()
                || state.parties.containsKey(party)
                || isParticipant(person)
                || officials.contains(person)) {
            findings.addDeviation(step, "", "party-ineligible", Map.of("party", party));
        } else {
            state.parties.put(party, person);
            state.partySubjects.put(person, step.text("subject"));
        }
    }

    /** Takes the applicant from the event, if the actor who has just started the case did so for another person. */
    void checkFiling(RecordStep step, boolean firstRecord) {
        String applicant = step.text("for");
        Optional<String> clerk = step.actor().map(StepActor::key).filter(state.applicant::equals);
        if (!firstRecord || clerk.isEmpty() || applicant.isEmpty() || applicant.equals(clerk.get())) {
            findings.addDeviation(step, "", "filing-invalid", Map.of());
        } else {
            filer = clerk;
            state.applicant = applicant;
        }
    }

    /** Takes the applicant from the event, if the engine itself has just started the case after an appeal. */
    void checkReopening(RecordStep step, boolean firstRecord) {
        if (!firstRecord || step.actor().isPresent() || step.text("for").isEmpty()) {
            findings.addDeviation(step, "", "filing-invalid", Map.of());
        } else {
            state.applicant = step.text("for");
        }
    }

    void recordRecusal(RecordStep step) {
        recused.add(step.text("person"));
    }

    private boolean isParticipant(String person) {
        return person.equals(state.applicant)
                || filer.equals(Optional.of(person))
                || state.parties.containsValue(person);
    }

    void checkCompletion(RecordStep step, ReplayedActivity activity) {
        ProcessNode.Assignment assignment = activity.node.assignment();
        if (step.actor().isEmpty()) {
            reportDeviation(step, activity, "nobody", Map.of());
            return;
        }
        StepActor actor = step.actor().get();
        if (!assignment.groups().isEmpty()) {
            checkOfficial(step, activity, assignment.groups(), actor);
        } else if (!assignment.party().isEmpty()) {
            if (!actor.key().equals(state.parties.get(assignment.party()))) {
                reportDeviation(step, activity, "other-party", Map.of("party", assignment.party()));
            }
        } else if (assignment.assignee().equals(APPLICANT)) {
            if (!actor.key().equals(state.applicant)) {
                reportDeviation(step, activity, "other-applicant", Map.of("organisation", actor.organisation()));
            }
        } else if (assignment.hasCandidateUsers() || !assignment.assignee().isEmpty()) {
            findings.addUnchecked(step, activity.node.id(), "duty", Set.of());
        }
        if (activity.assignee.isEmpty() && !assignment.groups().isEmpty()) {
            reportDeviation(step, activity, "not-claimed", Map.of());
        } else if (!activity.assignee.isEmpty() && !activity.assignee.equals(actor.key())) {
            reportDeviation(
                    step,
                    activity,
                    "other-holder",
                    Map.of(
                            "holder",
                            activity.assignee,
                            "holderOrg",
                            activity.assigneeOrganisation,
                            "actor",
                            actor.key(),
                            "actorOrg",
                            actor.organisation()));
        }
    }

    private void checkOfficial(RecordStep step, ReplayedActivity activity, Set<String> groups, StepActor actor) {
        if (groups.stream().anyMatch(group -> group.contains("{"))) {
            findings.addUnchecked(step, activity.node.id(), "duty", Set.of());
        } else if (groups.stream().noneMatch(group -> belongsToGroup(actor, group))) {
            reportDeviation(
                    step,
                    activity,
                    "other-department",
                    Map.of("organisation", actor.organisation(), "groups", String.join(", ", new TreeSet<>(groups))));
        }
        officials.add(actor.key());
        if (recused.contains(actor.key())) {
            reportDeviation(step, activity, "recused", Map.of());
        }
        if (isParticipant(actor.key())) {
            reportDeviation(step, activity, "own-case", Map.of("organisation", actor.organisation()));
        }
    }

    /** A group matches if it is the organisation's code, or starts with that code and a hyphen. */
    static boolean belongsToGroup(StepActor actor, String group) {
        return group.equals(actor.organisation()) || group.startsWith(actor.organisation() + "-");
    }

    private void reportDeviation(RecordStep step, ReplayedActivity activity, String code, Map<String, String> details) {
        findings.addDeviation(step, activity.node.id(), code, details);
    }
}
