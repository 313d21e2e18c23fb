package org.chancery.engine.conformance;

import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.chancery.engine.conformance.RecordStep.StepActor;

/**
 * Checks who completed a user task, as far as public records allow: their organisation, that they were the assignee,
 * and that they did not decide their own application.
 */
final class TaskAuthorizationChecker {

    /** The expression that refers to the case's applicant. */
    private static final String APPLICANT = "${applicant}";

    private final ReplayedCaseState state;
    private final FindingCollector findings;

    final SeparationOfDutiesChecker separation;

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

    void checkCompletion(RecordStep step, ReplayedActivity activity) {
        ProcessNode.Assignment assignment = activity.node.assignment();
        if (step.actor().isEmpty()) {
            reportDeviation(step, activity, "nobody", Map.of());
            return;
        }
        StepActor actor = step.actor().get();
        if (!assignment.groups().isEmpty()) {
            checkOfficial(step, activity, assignment.groups(), actor);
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
        if (actor.key().equals(state.applicant)) {
            reportDeviation(step, activity, "own-case", Map.of("organisation", actor.organisation()));
        }
    }

    /** A group matches if it is the organisation's code, or starts with that code and a hyphen. */
    private static boolean belongsToGroup(StepActor actor, String group) {
        return group.equals(actor.organisation()) || group.startsWith(actor.organisation() + "-");
    }

    private void reportDeviation(RecordStep step, ReplayedActivity activity, String code, Map<String, String> details) {
        findings.addDeviation(step, activity.node.id(), code, details);
    }
}
