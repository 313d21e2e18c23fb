package org.chancery.engine.conformance;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.chancery.engine.conformance.ProcessNode.Kind;
import org.chancery.engine.spi.conformance.CheckerFinding;
import org.chancery.engine.spi.conformance.ModuleChecker;

/**
 * Replays one case's transitions against its model. Handles starts and ends; see also {@link CancellationChecker} and
 * {@link OutgoingFlowTracker}.
 */
final class CaseReplayer {

    private static final Set<String> PATH_EVENTS = Set.of("started", "passed", "completed", "cancelled");

    private static final Set<String> ENDED_WITHOUT_OUTCOME = Set.of("COMPLETED", "TERMINATED", "WITHDRAWN");

    /** Transition types that do not move a case's tokens. */
    private static final Set<String> NON_FLOW_TRANSITIONS = Set.of(
            "entered",
            "delegated",
            "defects-notice",
            "attached",
            "attachment-withdrawn",
            "invitation-replaced",
            "twin-read",
            "alert-case-opened",
            "incident",
            "incident-resolved",
            "job-failed",
            "retries",
            "message-sent",
            "message-delivered",
            "message-returned");

    /** The same, as declared by the modules that this witness has installed. */
    static final Set<String> MODULE_TRANSITIONS = ModuleCheckerRunner.EXTENSIONS.stream()
            .flatMap(module -> module.nonFlowTransitions().stream())
            .collect(Collectors.toUnmodifiableSet());

    private final VerifiedModelCache models;
    private final FeelEvaluator feel;
    private final DeploymentTracker deployments;
    private final FindingCollector findings;
    private final ReplayedCaseState state = new ReplayedCaseState();
    private final EventTimingChecker timers;
    private final TaskAuthorizationChecker assignments;
    private final ErasureChecker erasures;
    private final SlaConformanceChecker slaClock;
    private final WithdrawalChecker withdrawals;
    private final StandardActionChecker actions;
    private RecordCheckState recordState = new RecordCheckState();
    private VariableChecker variables;
    private long firstLeaf = -1;
    private Optional<ModelRef> publicModel = Optional.empty();
    private Optional<RecordStep> last = Optional.empty();
    private Optional<ModuleChecker.Task> startedTask = Optional.empty();
    private boolean completedUserTask;
    /**
     * The first entry that cannot be checked, because of a missing model, an unreadable record or a checker failure.
     */
    private long checkableUntil = Long.MAX_VALUE;

    CaseReplayer(String caseName, VerifiedModelCache models, DeploymentTracker deployments) {
        this.models = models;
        feel = new FeelEvaluator(state::zone);
        this.deployments = deployments;
        findings = new FindingCollector(caseName);
        timers = new EventTimingChecker(state, feel, findings);
        assignments = new TaskAuthorizationChecker(state, findings);
        erasures = new ErasureChecker(state, findings);
        actions = new StandardActionChecker(state, findings);
        slaClock = new SlaConformanceChecker(state, actions, findings);
        withdrawals = new WithdrawalChecker(state, findings);
        variables = new VariableChecker(state, recordState, feel, findings);
    }

    ReplayedCaseState state() {
        return state;
    }

    FindingCollector findings() {
        return findings;
    }

    EventTimingChecker timers() {
        return timers;
    }

    /** Returns the task that the last transition started, if it calls a handler. */
    Optional<ModuleChecker.Task> startedTask() {
        return startedTask;
    }

    /** Returns whether the last transition completed a user task. */
    boolean hasCompletedUserTask() {
        return completedUserTask;
    }

    /** Returns whether checking has stopped, for both deviations and omissions. */
    boolean isUncheckable() {
        return checkableUntil < Long.MAX_VALUE;
    }

    /** Reports a record that does not disclose what happened. Nothing after it can be checked. */
    void reportHidden(long leaf, String code) {
        findings.add(CheckerFinding.Kind.NOT_JUDGED, leaf, -1, "", code, Map.of());
        stopCheckingFrom(leaf);
    }

    private void stopCheckingFrom(long leaf) {
        checkableUntil = Math.min(checkableUntil, leaf);
    }

    /**
     * Checks the next transition. If the checker itself fails, the case's position is lost and checking stops; earlier
     * findings remain.
     */
    void apply(RecordStep step) {
        startedTask = Optional.empty();
        completedUserTask = false;
        try {
            if (DeviationRecordChecker.accepts(step)) {
                last = Optional.of(step);
                new DeviationRecordChecker(state, findings, checkableUntil).check(step);
            } else if (erasures.tryCheck(step, isUncheckable())) {
                last = Optional.of(step);
            } else if (isUncheckable()) {
                detectEnd(step);
            } else {
                last = Optional.of(step);
                check(step);
                checkPublication(step);
            }
        } catch (RuntimeException | StackOverflowError e) {
            onCheckerFailure(step, e);
        }
    }

    /** Requires that the leaves show the steps of a case for as long as it runs on the public model that it began with. */
    private void checkPublication(RecordStep step) {
        if (PATH_EVENTS.contains(step.type())
                && publicModel.isPresent()
                && publicModel.equals(step.model())
                && !step.members().containsKey(ModuleChecker.Event.PUBLIC)) {
            findings.addDeviation(step, step.element(), "case-unpublished", Map.of());
            publicModel = Optional.empty(); // one finding is enough
        }
    }

    /** Reports a failure. A stack overflow is caused by deeply nested input; other JVM errors stop the checker. */
    private void onCheckerFailure(RecordStep step, Throwable failure) {
        findings.add(CheckerFinding.Kind.NOT_JUDGED, step, "judge-failed", CheckerErrorDetails.details(failure));
        stopCheckingFrom(step.leaf());
        detectEnd(step);
    }

    /** Trusts the record for the end of an uncheckable case, since its certificate is not due before then. */
    private void detectEnd(RecordStep step) {
        boolean end = step.type().equals("completed") || step.type().equals("cancelled");
        boolean atRoot = step.instance().isEmpty() && step.scope().isEmpty();
        boolean process =
                step.model().filter(model -> model.key().equals(step.element())).isPresent();
        if (end && atRoot && process && !state.ended) {
            state.end(step);
        }
    }

    private void check(RecordStep step) {
        timers.observeTime(step);
        if (SlaConformanceChecker.accepts(step)) {
            slaClock.check(step, withdrawals.isDecided());
            return;
        }
        switch (step.type()) {
            case "started" -> startActivity(step).ifPresent(activity -> open(step, activity));
            case "passed" ->
                startActivity(step).ifPresent(activity -> {
                    open(step, activity);
                    endActivity(step, activity);
                });
            case "completed" -> onCompleted(step);
            case "cancelled" -> {
                variables.onCancelled(step);
                new CancellationChecker(state, recordState, timers, findings).check(step, this::startActivity);
            }
            case "taken" -> new OutgoingFlowTracker(state, recordState, feel, findings).onFlowTaken(step);
            case "claimed", "assigned", "released" ->
                state.activity(step.instance())
                        .filter(activity -> activity.node.is(Kind.USER))
                        .ifPresent(activity -> assignments.trackAssignee(step, activity));
            case "stood-in" -> assignments.separation.recordSubstitution(step);
            case "message-received" -> checkOpening(step);
            case "party-joined" -> assignments.checkJoin(step);
            case "filed-on-behalf" -> assignments.checkFiling(step, step.leaf() == firstLeaf);
            case "reopened" -> assignments.checkReopening(step, step.leaf() == firstLeaf);
            case "applied-again" -> {
                // The new case is another one, so there is nothing to check in this.
            }
            case "recused" -> assignments.recordRecusal(step);
            case "request-opened" -> actions.checkRequest(step);
            case "request-closed" -> actions.checkAnswer(step);
            case "message-posted" -> actions.checkMessage(step);
            case "sent-back" ->
                actions.checkSendBack(step, withdrawals.isDecided()).ifPresent(move -> {
                    recordState.interventions.add(move);
                    recordState.cancellationCauses.add(move::cancels);
                });
            case "status" -> {
                String status = String.valueOf(step.facts().get("status"));
                if (!explainsStatus(status)) {
                    recordState.unexplained.add("the status " + status);
                }
                withdrawals.onStatus(step);
            }
            case "application-withdrawn" -> {
                withdrawals.check(step);
                recordState.withdrawn = true;
            }
            case "variable" -> applyVariables(step);
            case "decision" ->
                scopeOf(step)
                        .ifPresent(scope -> new DecisionChecker(
                                        models, deployments, feel, variables, recordState, findings)
                                .check(step, scope));
            case "modified", "migrated", "moved" -> {
                if (step.type().equals("migrated")) {
                    slaClock.onMigrated();
                }
                if (!new InterventionChecker(state, recordState, models, deployments, findings).check(step)) {
                    stopCheckingFrom(step.leaf());
                }
            }
            default -> {
                if (InterventionChecker.ADMIN_TRANSITIONS.contains(step.type())) {
                    InterventionChecker.requireRole(step, recordState, findings);
                    recordState.claimsApprovedMigration |= step.type().equals("version-changed")
                            && Boolean.TRUE.equals(step.members().get("approved"));
                    if (step.type().equals("edited")) {
                        variables.onEdited();
                        state.changed = true;
                    }
                } else if (!NON_FLOW_TRANSITIONS.contains(step.type()) && !MODULE_TRANSITIONS.contains(step.type())) {
                    findings.addUnchecked(step, step.element(), "element-kind", Set.of(step.type()));
                }
            }
        }
    }

    /** Only a {@code notify} step gives a case its outcome. A case that ends without one gets a status that says so. */
    private boolean explainsStatus(String status) {
        if (state.ended) {
            return !withdrawals.isDecided() && ENDED_WITHOUT_OUTCOME.contains(status);
        }
        return variables
                .runningHandler()
                .filter(handler -> handler.name().equals("notify")
                        ? status.equals(handler.properties().get("status"))
                        : status.equals("OPEN") && !withdrawals.isDecided())
                .isPresent();
    }

    /** Returns what the current record has set without a reason. Call it after its last step. */
    List<String> unexplained() {
        variables.dropInputs();
        return recordState.unexplained;
    }

    /** See {@link ModuleChecker.Event#participant}. */
    String participantOf(RecordStep step) {
        return step.actor()
                .flatMap(actor -> actor.key().equals(state.applicant)
                        ? Optional.of("applicant")
                        : state.parties.entrySet().stream()
                                .filter(party -> party.getValue().equals(actor.key()))
                                .map(Map.Entry::getKey)
                                .findFirst())
                .orElse("");
    }

    /** If another case has opened this one, checks that the model allows it, and takes the applicant from the event. */
    private void checkOpening(RecordStep step) {
        if (!step.members().containsKey("opens")) {
            return;
        }
        withdrawals.onOpenedByCase();
        Optional<ProcessModel> allowed = state.root()
                .map(root -> root.model)
                .filter(model -> step.leaf() == firstLeaf && model.openedBy().contains(step.text("opener")));
        if (allowed.isEmpty()) {
            findings.addDeviation(step, "", "opened-without-right", Map.of("opener", step.text("opener")));
        } else if (!allowed.get().exOfficio()) {
            state.applicant = step.text("for");
        }
    }

    /** Checks that the record is complete: a transaction is atomic, so it must finish what it started. */
    void endOfRecord() {
        if (!isUncheckable()) {
            try {
                new RecordEndChecker(state, recordState, feel, findings, last).check();
                last.ifPresent(variables::endOfRecord);
                slaClock.endOfRecord(last);
            } catch (RuntimeException | StackOverflowError e) {
                onCheckerFailure(last.orElseThrow(), e);
            }
        }
        last.filter(step -> findings.hasDeviationAt(step.leaf()))
                .ifPresent(
                        step -> step.actor().ifPresent(actor -> state.deviatingActors.put(step.leaf(), actor.key())));
        feel.resetBudget();
        recordState = new RecordCheckState();
        last = Optional.empty();
        variables = new VariableChecker(state, recordState, feel, findings);
    }

    private void open(RecordStep step, ReplayedActivity activity) {
        state.open(activity);
        actions.onStarted(activity);
        if (activity.scope.multiInstanceBody && !activity.node.forCompensation() && !state.isCompensating()) {
            instances().setLoopVariables(step, activity);
        }
        variables.onActivityStarted(step, activity);
        timers.setTimers(activity);
        startedTask = activity.node
                .handlerCall()
                .filter(call -> !activity.multiInstanceBody)
                .map(call -> {
                    Map<String, Object> facts = activity.variables();
                    facts.values().removeIf(value -> value == ReplayScope.WITHHELD);
                    return new ModuleChecker.Task(
                            activity.scope.ref.key(), activity.node.id(), call.name(), call.properties(), facts);
                });
    }

    private Optional<ReplayedActivity> startActivity(RecordStep step) {
        if (state.ended) {
            findings.addDeviation(step, step.element(), "after-end", Map.of());
            return Optional.empty();
        }
        if (state.root().isEmpty()) {
            return startCase(step);
        }
        Optional<ReplayedActivity> caller = state.activity(step.scope())
                .filter(activity -> activity.node.is(Kind.CALL) && !activity.multiInstanceBody);
        if (caller.isPresent()) {
            startCalledProcess(step, caller.get());
            return Optional.empty();
        }
        Optional<ReplayScope> scope =
                state.scope(step.scope()).or(() -> state.reopenForHandler(step.scope(), step.element()));
        if (scope.isEmpty()) {
            findings.addDeviation(step, step.element(), "scope-closed", Map.of());
            return Optional.empty();
        }
        return startActivity(step, scope.get());
    }

    private Optional<ReplayedActivity> startCase(RecordStep step) {
        if (step.model().isEmpty()) {
            findings.addDeviation(step, step.element(), "model-unknown", Map.of());
            stopCheckingFrom(step.leaf());
            return Optional.empty();
        }
        ModelRef ref = step.model().get();
        Optional<ProcessModel> model = models.process(ref);
        if (model.isEmpty()) {
            findings.addUnchecked(step, ref.key(), "model-missing", Set.of(ref.hash()));
            stopCheckingFrom(step.leaf());
            return Optional.empty();
        }
        if (deployments.isSuperseded(ref, step)) {
            findings.addDeviation(
                    step,
                    ref.key(),
                    "model-superseded",
                    Map.of("process", ref.key(), "version", String.valueOf(ref.version())));
        }
        firstLeaf = step.leaf();
        publicModel = Optional.of(ref).filter(_ -> model.get().published());
        state.readZone(step);
        state.applicant = model.get().exOfficio()
                ? ""
                : step.actor().map(RecordStep.StepActor::key).orElse("");
        ReplayScope scope = state.start(model.get(), ref, "", Optional.empty(), step.timerStart());
        if (step.element().equals(ref.key())) {
            return Optional.empty();
        }
        findings.addDeviation(step, step.element(), "case-not-begun", Map.of("process", ref.key()));
        return startActivity(step, scope);
    }

    private void checkBinding(RecordStep step, ReplayedActivity caller, ModelRef called) {
        ProcessNode.Binding binding = caller.node.binding();
        Optional<Boolean> bound = deployments.matchesCallBinding(binding, caller.scope.ref, called, step);
        if (bound.isEmpty()) {
            findings.addUnchecked(step, caller.node.id(), "binding", Set.of(binding.toString()));
        } else if (!bound.get()) {
            findings.addDeviation(
                    step,
                    caller.node.id(),
                    "other-process",
                    Map.of("told", called.key() + " " + called.version(), "expected", caller.node.calledElement()));
        }
    }

    private void startCalledProcess(RecordStep step, ReplayedActivity caller) {
        String expected = caller.node.calledElement();
        boolean dynamic = expected.contains("{");
        if (!dynamic && !expected.equals(step.element())
                || caller.childScope.isPresent()
                || caller.calledProcessEnded) {
            findings.addDeviation(
                    step, caller.node.id(), "other-process", Map.of("told", step.element(), "expected", expected));
        }
        if (dynamic) {
            findings.addUnchecked(step, caller.node.id(), "called", Set.of());
        }
        step.model().ifPresent(called -> checkBinding(step, caller, called));
        Optional<ProcessModel> model = step.model().flatMap(models::process);
        if (model.isEmpty()) {
            findings.addUnchecked(step, caller.node.id(), "model-missing", Set.of());
            stopCheckingFrom(step.leaf());
            return;
        }
        ReplayScope called =
                state.start(model.get(), step.model().get(), step.instance(), Optional.of(caller), step.timerStart());
        variables.expectCallParameters(called, VariableMapping.IN);
    }

    private Optional<ReplayedActivity> startActivity(RecordStep step, ReplayScope scope) {
        boolean body = step.isMultiInstanceBody();
        String id = step.node();
        Optional<ProcessNode> node = scope.model.node(id).filter(found -> belongsTo(found, scope, body));
        if (node.isEmpty()) {
            findings.addDeviation(step, step.element(), "element-unknown", Map.of());
            return Optional.empty();
        }
        checkModel(step, scope);
        if (node.get().is(Kind.OTHER)) {
            findings.addUnchecked(step, id, "element-kind", Set.of());
        }
        if (node.get().forCompensation() && node.get().isSubprocess() && scope.multiInstanceBody) {
            // the engine does not distinguish the events of multiple such instances
            findings.addUnchecked(step, id, "element-kind", Set.of());
            stopCheckingFrom(step.leaf());
            return Optional.empty();
        }
        ActivationChecker.Cause cause = new ActivationChecker(state, recordState, timers, instances(), findings)
                .consumeCause(step, scope, node.get());
        String tag = step.instance().isEmpty() ? "passed " + step.leaf() + " " + step.number() : step.instance();
        ReplayedActivity activity = new ReplayedActivity(tag, node.get(), scope, body, cause.via(), cause.since());
        activity.awaitingChild = cause.enclosing();

        if (scope.owner.isEmpty() && node.get().is(Kind.START) && !node.get().isTriggeredBy(ProcessNode.Trigger.NONE)) {
            state.applicant = ""; // whoever sends the event does not apply for anything
            deployments.deployedAt(scope.ref, step).ifPresent(since -> timers.check(step, node.get(), since, scope));
        }
        boolean cancelsTransaction = node.get().is(Kind.END) && node.get().isTriggeredBy(ProcessNode.Trigger.CANCEL);
        if (cancelsTransaction) {
            scope.clear();
        }
        if (cancelsTransaction || scope.model.isInterrupting(node.get())) {
            recordState.allowSiblingCancellation(activity);
        }
        return Optional.of(activity);
    }

    /**
     * Returns whether a node belongs to a scope. An instance and its compensation handler belong to their
     * multi-instance body; the body and all other nodes belong to their parent in the model.
     */
    private static boolean belongsTo(ProcessNode node, ReplayScope scope, boolean body) {
        return scope.multiInstanceBody
                ? !body && scope.node.id().equals(node.forCompensation() ? node.attachedTo() : node.id())
                : body == node.multiInstance().isPresent() && node.parent().equals(scope.node.id());
    }

    private MultiInstanceChecker instances() {
        return new MultiInstanceChecker(recordState, feel, findings);
    }

    private void checkModel(RecordStep step, ReplayScope scope) {
        if (step.model().isPresent() && !step.model().get().equals(scope.ref)) {
            findings.addDeviation(
                    step,
                    step.element(),
                    "other-model",
                    Map.of("told", step.model().get().hash(), "expected", scope.ref.hash()));
        }
    }

    private void onCompleted(RecordStep step) {
        Optional<ReplayScope> process = state.endedProcess(step);
        if (process.isPresent()) {
            endProcess(step, process.get());
            return;
        }
        if (state.ended) {
            findings.addDeviation(step, step.element(), "after-end", Map.of());
            return;
        }
        Optional<ReplayedActivity> open = state.activity(step.instance())
                .filter(activity -> activity.node.id().equals(step.node()));
        if (open.isEmpty()) {
            findings.addDeviation(step, step.element(), "not-begun", Map.of());
            startActivity(step).ifPresent(activity -> {
                state.open(activity);
                endActivity(step, activity);
            });
            return;
        }
        checkModel(step, open.get().scope);
        endActivity(step, open.get());
    }

    private void endProcess(RecordStep step, ReplayScope scope) {
        if (!scope.isEmpty()) {
            findings.addDeviation(step, scope.node.id(), "unfinished", Map.of("open", scope.openElements()));
        }
        state.close(scope);
        state.discardCompensable(scope);
        scope.owner.ifPresentOrElse(
                caller -> {
                    variables.reportMissing(step);
                    variables.expectCallParameters(scope, VariableMapping.OUT);
                    caller.calledProcessEnded = true;
                    caller.childScope = Optional.empty();
                },
                () -> state.end(step));
    }

    private void endActivity(RecordStep step, ReplayedActivity activity) {
        new ActivityEndChecker(state, recordState, timers, assignments, instances(), findings).check(step, activity);
        completedUserTask = activity.node.is(Kind.USER) && !activity.multiInstanceBody;
        state.end(activity);
        activity.scope.process().completed.add(activity.node.id());
        withdrawals.onCompleted(activity);
        actions.checkCompletion(step, activity);
        variables.onActivityEnded(activity);
        new OutgoingFlowTracker(state, recordState, feel, findings).onActivityEnded(step, activity);
    }

    private void applyVariables(RecordStep step) {
        variables.apply(step);
        state.scope(step.instance())
                .filter(found -> found.multiInstanceBody && step.facts().containsKey(MultiInstanceChecker.COUNT))
                .ifPresent(body -> instances()
                        .computeExpectedCount(body, body.node.multiInstance().orElseThrow()));
    }

    private Optional<ReplayScope> scopeOf(RecordStep step) {
        return recordState.ruleTasks.stream()
                .filter(activity -> activity.node.id().equals(step.element()))
                .reduce((first, last) -> last)
                .map(activity -> activity.scope)
                .or(() -> state.scopes().stream()
                        .filter(scope -> !scope.openInstances(step.element()).isEmpty())
                        .findFirst())
                .or(state::root);
    }
}
