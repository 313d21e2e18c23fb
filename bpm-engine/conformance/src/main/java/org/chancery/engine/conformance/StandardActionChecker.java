package org.chancery.engine.conformance;

import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.stream.Stream;
import org.chancery.engine.conformance.ProcessNode.Kind;
import org.chancery.engine.conformance.RecordStep.StepActor;

/**
 * Checks the actions that staff can take on any task: only its assignee takes them and only where the model allows
 * them, only the person who was asked answers, and the task waits for the answer or approval.
 */
final class StandardActionChecker {
    private static final String APPLICANT = "APPLICANT";
    private static final String APPROVAL = "APPROVAL";
    private static final String OPEN = "OPEN";
    private static final String WITHDRAWN = "WITHDRAWN";

    /**
     * @param task the tag of its task
     * @param first whether it is its step's first request of this kind
     */
    private record Request(String task, String kind, String to, Instant due, boolean first, String result) {
        boolean awaitsApplicant(Instant now) {
            return kind.equals(APPLICANT) && result.equals(OPEN) && now.isBefore(due);
        }
    }

    private final ReplayedCaseState state;
    private final FindingCollector findings;
    private final SequencedMap<String, Request> requests = new LinkedHashMap<>();
    private final Set<String> askingSteps = new HashSet<>();

    /** The steps that have started and those that were completed, as {@code PROCESS/ID}. */
    private final Set<String> started = new HashSet<>();

    private final Set<String> completed = new HashSet<>();

    private boolean hasCompletedUserTask;

    StandardActionChecker(ReplayedCaseState state, FindingCollector findings) {
        this.state = state;
        this.findings = findings;
    }

    void onStarted(ReplayedActivity activity) {
        started.add(nameOf(activity.scope, activity.node));
    }

    private static String nameOf(ReplayScope scope, ProcessNode node) {
        return scope.ref.key() + "/" + node.id();
    }

    void checkRequest(RecordStep step) {
        String kind = step.text("kind");
        String to = step.text("to");
        boolean toApplicant = kind.equals(APPLICANT);
        Optional<Instant> due = toApplicant ? parseTime(step.text("due")) : Optional.of(Instant.MAX);
        boolean valid = findOwnTask(step, toApplicant ? "request" : "consult").isPresent()
                && due.isPresent()
                && !requests.containsKey(step.text("request"))
                && !to.isEmpty()
                && (toApplicant
                        ? to.equals(state.applicant)
                        : Set.of(APPROVAL, "OPINION").contains(kind)
                                && !to.equals(actorOf(step))
                                && !to.equals(state.applicant)
                                && !state.parties.containsValue(to));
        if (valid) {
            boolean first = askingSteps.add(kind + " " + step.element());
            requests.put(step.text("request"), new Request(step.instance(), kind, to, due.get(), first, OPEN));
        } else {
            report(step, "action-invalid");
        }
    }

    void checkAnswer(RecordStep step) {
        Request request = requests.get(step.text("request"));
        String result = step.text("result");
        Optional<ReplayedActivity> task = Optional.ofNullable(request)
                .filter(open -> open.result().equals(OPEN))
                .flatMap(open -> state.activity(open.task()));
        boolean valid = task.isPresent()
                && !actorOf(step).isEmpty()
                && actorOf(step).equals(result.equals(WITHDRAWN) ? task.get().assignee : request.to())
                && (request.kind().equals(APPROVAL)
                                ? Set.of(WITHDRAWN, "APPROVED", "REJECTED")
                                : Set.of(WITHDRAWN, "ANSWERED"))
                        .contains(result)
                && (!step.members().containsKey("corrected") || result.equals("ANSWERED") && allowsCorrections());
        if (valid) {
            requests.put(
                    step.text("request"),
                    new Request(request.task(), request.kind(), request.to(), request.due(), request.first(), result));
        } else {
            report(step, "action-invalid");
        }
    }

    /** The applicant may correct their form only while nobody has completed a task or has been consulted. */
    private boolean allowsCorrections() {
        return !hasCompletedUserTask
                && requests.values().stream().allMatch(any -> any.kind().equals(APPLICANT));
    }

    /** Checks that a completed task has waited for the applicant, and has its further approval from another person. */
    void checkCompletion(RecordStep step, ReplayedActivity activity) {
        completed.add(nameOf(activity.scope, activity.node));
        hasCompletedUserTask |= activity.node.is(Kind.USER);
        boolean unapproved = requestsOf(activity)
                .filter(request ->
                        request.kind().equals(APPROVAL) && !request.result().equals(WITHDRAWN))
                .reduce((earlier, later) -> later)
                .filter(latest ->
                        !latest.result().equals("APPROVED") || latest.to().equals(actorOf(step)))
                .isPresent();
        if (unapproved || awaitsApplicant(step, activity)) {
            report(step, "request-ignored");
        }
    }

    private boolean awaitsApplicant(RecordStep step, ReplayedActivity task) {
        Instant latest = step.recorded().plus(RecordStep.MAX_TIME_SKEW);
        return requestsOf(task).anyMatch(request -> request.awaitsApplicant(latest));
    }

    private Stream<Request> requestsOf(ReplayedActivity task) {
        return requests.values().stream().filter(request -> request.task().equals(task.tag));
    }

    /** Returns whether an open task waits for the answer to its step's first request, which may pause the clock. */
    boolean mayPauseClock(Instant now) {
        return requests.values().stream()
                .anyMatch(request -> request.first()
                        && request.awaitsApplicant(now)
                        && state.activity(request.task()).isPresent());
    }

    /** Only the applicant and the departments with an open task that allows messages can write. */
    void checkMessage(RecordStep step) {
        boolean allowed = step.actor().isPresent()
                && state.scopes().stream()
                        .flatMap(scope -> scope.activities.stream())
                        .map(task -> task.node.assignment())
                        .filter(assignment -> assignment.allows("message"))
                        .flatMap(assignment -> assignment.groups().stream())
                        .anyMatch(group -> actorOf(step).equals(state.applicant)
                                || TaskAuthorizationChecker.belongsToGroup(
                                        step.actor().get(), group));
        if (!allowed) {
            report(step, "action-invalid");
        }
    }

    /**
     * Checks a return to an earlier task.
     *
     * @return the move that it orders, lawful or not, so that checking can go on
     */
    Optional<ReplayedModification> checkSendBack(RecordStep step, boolean decided) {
        boolean lawful = !decided
                && findOwnTask(step, "sendBack")
                        .filter(task -> step.model().stream().allMatch(task.scope.ref::equals))
                        .filter(task -> !awaitsApplicant(step, task))
                        .filter(task -> task.scope
                                .model
                                .node(step.text("to"))
                                .filter(target -> completed.contains(nameOf(task.scope, target)))
                                .filter(target -> new ReturnPath(
                                                task.scope.model,
                                                target,
                                                task.node,
                                                node -> started.contains(nameOf(task.scope, node)))
                                        .isLawful())
                                .isPresent())
                        .isPresent();
        if (!lawful) {
            report(step, "send-back-invalid");
        }
        return state.activity(step.instance())
                .map(task -> new ReplayedModification(task.scope, task.node.id(), step.text("to")));
    }

    private Optional<ReplayedActivity> findOwnTask(RecordStep step, String action) {
        return state.activity(step.instance())
                .filter(task ->
                        task.node.is(Kind.USER) && task.node.assignment().allows(action))
                .filter(task -> !task.assignee.isEmpty() && task.assignee.equals(actorOf(step)));
    }

    private static String actorOf(RecordStep step) {
        return step.actor().map(StepActor::key).orElse("");
    }

    private static Optional<Instant> parseTime(String text) {
        try {
            return Optional.of(Instant.parse(text));
        } catch (DateTimeParseException malformed) {
            return Optional.empty();
        }
    }

    private void report(RecordStep step, String code) {
        findings.addDeviation(step, step.element(), code, Map.of());
    }
}
