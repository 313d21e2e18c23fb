package org.chancery.engine.conformance;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.chancery.engine.conformance.ProcessNode.Trigger;

/** Checks the end of an activity instance: nothing open inside, the right user, timers due, all instances done. */
final class ActivityEndChecker {

    private final ReplayedCaseState state;
    private final RecordCheckState recordState;
    private final EventTimingChecker timers;
    private final TaskAuthorizationChecker assignments;
    private final MultiInstanceChecker instances;
    private final FindingCollector findings;

    ActivityEndChecker(
            ReplayedCaseState state,
            RecordCheckState recordState,
            EventTimingChecker timers,
            TaskAuthorizationChecker assignments,
            MultiInstanceChecker instances,
            FindingCollector findings) {
        this.state = state;
        this.recordState = recordState;
        this.timers = timers;
        this.assignments = assignments;
        this.instances = instances;
        this.findings = findings;
    }

    void check(RecordStep step, ReplayedActivity activity) {
        ReplayScope scope = activity.scope;
        ProcessNode node = activity.node;
        recordState.ended.add(activity);
        if (activity.awaitingChild) { // the element that it was started to enclose never started
            findings.addDeviation(step, node.id(), "not-reached", Map.of());
        }
        boolean instance = scope.multiInstanceBody && !node.forCompensation();
        if (instance) {
            scope.instancesCompleted++;
        }
        if (activity.multiInstanceBody) {
            instances.checkEnd(step, activity);
        } else {
            activity.childScope
                    .filter(inside -> !inside.isEmpty())
                    .ifPresent(inside -> reportUnfinished(step, node, inside));
            activity.childScope.ifPresent(inside -> scope.model
                    .compensationSubprocess(node)
                    .ifPresent(event -> ReplayScope.adjustCount(inside.compensable, event.id(), 1)));
            checkByKind(step, activity);
        }
        // each instance of a multi-instance activity is compensated separately
        if (!activity.multiInstanceBody && hasCompensationHandler(scope, node)) {
            ReplayScope.adjustCount(scope.compensable, node.id(), 1);
        }
    }

    private void checkByKind(RecordStep step, ReplayedActivity activity) {
        ReplayScope scope = activity.scope;
        ProcessNode node = activity.node;
        if (node.is(ProcessNode.Kind.USER, ProcessNode.Kind.TASK)) {
            assignments.separation.checkCompletion(step, activity);
        }
        switch (node.kind()) {
            case USER -> assignments.checkCompletion(step, activity);
            case CALL -> {
                if (!activity.calledProcessEnded) {
                    findings.addDeviation(step, node.id(), "unfinished", Map.of("open", node.calledElement()));
                }
            }
            case RULE -> {
                recordState.ruleTasks.add(activity);
                recordState.ruleTaskSteps.put(activity, step);
            }
            case CATCH -> timers.check(step, node, activity.since, scope);
            case END -> {
                if (node.isTriggeredBy(Trigger.TERMINATE)) {
                    checkTermination(step, activity);
                }
            }
            default -> {}
        }
        if (node.triggersCompensation() && node.isTriggeredBy(Trigger.COMPENSATION)) {
            checkCompensation(step, scope, node);
        }
    }

    private void checkTermination(RecordStep step, ReplayedActivity activity) {
        ReplayScope scope = activity.scope;
        recordState.allowCancellation(scope);
        List<ReplayedActivity> others =
                scope.activities.stream().filter(open -> open != activity).toList();
        if (!others.isEmpty()) {
            findings.addDeviation(
                    step,
                    activity.node.id(),
                    "not-stopped",
                    Map.of("open", others.getFirst().node.id()));
            others.forEach(state::close);
        }
        scope.clear();
    }

    /** Checks that everything has been compensated when a compensation throw event ends. */
    private void checkCompensation(RecordStep step, ReplayScope scope, ProcessNode node) {
        recordState.compensated = true;
        String only = node.event().detail();
        ReplayScope target = scope.node.is(ProcessNode.Kind.EVENT_SUBPROCESS)
                        && scope.parent().isPresent()
                ? scope.parent().get()
                : scope;
        Set<String> remaining = new TreeSet<>(target.compensable.keySet());
        remaining.removeIf(done -> !only.isEmpty() && !only.equals(done));
        remaining.addAll(state.uncompensated(target, only));
        if (!remaining.isEmpty()) {
            findings.addDeviation(step, node.id(), "not-compensated", Map.of("left", String.join(", ", remaining)));
        }
    }

    private static boolean hasCompensationHandler(ReplayScope scope, ProcessNode node) {
        return scope.model.nodes().values().stream()
                .anyMatch(other -> other.forCompensation() && other.attachedTo().equals(node.id()));
    }

    private void reportUnfinished(RecordStep step, ProcessNode node, ReplayScope inside) {
        findings.addDeviation(step, node.id(), "unfinished", Map.of("open", inside.openElements()));
    }
}
