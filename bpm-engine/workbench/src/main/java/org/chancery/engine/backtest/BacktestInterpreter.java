package org.chancery.engine.backtest;

import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.cases.CaseService.Status;
import org.chancery.engine.api.sla.BusinessCalendar;
import org.chancery.engine.api.sla.SlaPolicy;
import org.chancery.engine.api.workbench.BacktestService.Reason;
import org.chancery.engine.conformance.FeelEvaluator;
import org.chancery.engine.conformance.ProcessNode;
import org.chancery.engine.conformance.ProcessNode.Flow;
import org.chancery.engine.conformance.ProcessNode.Kind;
import org.chancery.engine.conformance.ProcessNode.Trigger;
import org.chancery.engine.expression.DecisionOutcome;
import org.chancery.engine.reevaluation.ReplayedVariables;
import org.chancery.engine.reevaluation.StepEffect;
import org.chancery.engine.reevaluation.StepEffect.Assigned;
import org.chancery.engine.spi.template.TemplateTask;

/** Runs a past case under a plan. Follows BPMN 2.0 chapter 13, or the engine where the two differ. */
final class BacktestInterpreter {

    /** @param now the time up to which an open case is simulated */
    record Context(ZoneId zone, Optional<BusinessCalendar> calendar, ObservedStepStatistics statistics, Instant now) {}

    /** Maximum number of tokens per scope. It stops unbounded forking early. */
    private static final int MAX_TOKENS = 500;

    private final BacktestPlan plan;
    private final RecordedCase recordedCase;
    private final Instant horizon;
    private final BacktestOutcome outcome;
    private final StepResultProvider stepResults;
    private final BacktestExpressionEvaluator evaluator;
    private final WithheldReadTracker reads;
    private final BacktestEventScheduler scheduler;
    private final WaitStateResolver waitStates;
    private final BacktestToken root;
    private final Map<String, Integer> visited = new HashMap<>();

    private BacktestInterpreter(
            Context context, RecordedCase recordedCase, BacktestPlan originalPlan, BacktestPlan plan) {
        this.plan = plan;
        this.recordedCase = recordedCase;
        horizon = context.now();
        outcome = new BacktestOutcome(plan, new BacktestSlaClock(context.calendar()));
        stepResults = new StepResultProvider(recordedCase, originalPlan, outcome, context.statistics(), context.zone());
        evaluator = new BacktestExpressionEvaluator(new FeelEvaluator(context::zone), plan);
        scheduler = new BacktestEventScheduler(recordedCase.process.start.at());
        waitStates = new WaitStateResolver(plan, recordedCase, horizon, stepResults, evaluator, scheduler);
        reads = new WithheldReadTracker(outcome, originalPlan.model().checkedFacts());
        root = new BacktestToken(plan.model().process(), new ReplayedVariables(reads::onRead));
        root.variables.personalFields.addAll(plan.personalFields);
    }

    /** @param originalPlan the version under which the case was recorded */
    static BacktestOutcome simulate(
            Context context, RecordedCase recordedCase, BacktestPlan originalPlan, BacktestPlan plan) {
        BacktestInterpreter simulator = new BacktestInterpreter(context, recordedCase, originalPlan, plan);
        try {
            simulator.run();
        } catch (UndecidedException stopped) {
            simulator.outcome.uncertainty = Optional.of(stopped.uncertainty);
        }
        return simulator.outcome;
    }

    private void run() {
        stepResults.requireSameListeners(root.node.id());
        stepResults.applicationEffects(startScope(root)).forEach(effect -> apply(effect, root));
        recordedCase.clockEvents.forEach(event -> scheduler.scheduleAt(
                event.at(), event.leaf(), root, () -> updateDeadlines(outcome.slaClock.apply(event))));
        Optional<Instant> until = recordedCase.hasEnded() ? Optional.empty() : Optional.of(horizon);
        while (!root.isRemoved() && (scheduler.runImmediate() || joinInclusive(root) || scheduler.advance(until))) {
            waitStates.reevaluateConditions();
        }
        if (!root.isRemoved() && recordedCase.hasEnded()) {
            throw new UndecidedException(
                    Reason.STUCK, root.children.getFirst().node.id());
        }
    }

    /**
     * Starts a process or subprocess.
     *
     * @return its start event
     */
    private ProcessNode startScope(BacktestToken scope) {
        List<ProcessNode> starts = plan.children(scope.node).stream()
                .filter(node -> node.is(Kind.START) && node.isTriggeredBy(Trigger.NONE))
                .toList();
        for (ProcessNode node : plan.children(scope.node)) {
            if (node.is(Kind.EVENT_SUBPROCESS)) {
                throw new UndecidedException(Reason.NOT_INTERPRETED, node.id());
            }
        }
        if (starts.size() != 1) {
            throw new UndecidedException(Reason.NOT_INTERPRETED, scope.node.id());
        }
        spawnToken(starts.getFirst(), scope);
        return starts.getFirst();
    }

    private BacktestToken spawnToken(ProcessNode to, BacktestToken scope) {
        evaluator.consumeBudget(1 + scope.children.size(), to.id());
        if (scope.children.size() > MAX_TOKENS) {
            throw new UndecidedException(Reason.STUCK, to.id());
        }
        BacktestToken token = new BacktestToken(to, scope);
        scheduler.scheduleFirst(token, () -> arrive(token));
        return token;
    }

    private void arrive(BacktestToken token) {
        ProcessNode node = token.node;
        if (node.is(Kind.CALL, Kind.OTHER) || node.multiInstance().isPresent()) {
            throw new UndecidedException(Reason.NOT_INTERPRETED, node.id());
        }
        token.occurrence = visited.merge(node.id(), 1, Integer::sum) - 1;
        plan.detail(node)
                .inputs()
                .forEach((name, expression) -> token.variables.setLocal(compute(
                        token,
                        () -> stepResults.resolveInput(
                                token, name, evaluator.evaluate(expression, token.variables, node.id())))));
        for (ProcessNode boundary : plan.boundaries(node)) {
            waitStates.awaitEvent(
                    boundary,
                    token,
                    () -> triggerEvent(boundary, token, boundary.event().interrupting()));
        }
        if (!token.isRemoved()) {
            execute(token);
        }
    }

    private void execute(BacktestToken token) {
        ProcessNode node = token.node;
        switch (node.kind()) {
            case SUBPROCESS -> startScope(token);
            case PARALLEL -> joinParallel(token);
            case INCLUSIVE -> {
                token.joining = node.isJoin();
                if (!token.joining) {
                    complete(token);
                }
            }
            case EVENT_GATEWAY -> {
                for (Flow flow : node.outgoing()) {
                    ProcessNode event = plan.node(flow.target());
                    waitStates.awaitEvent(event, token, () -> triggerEvent(event, token, true));
                }
            }
            case CATCH -> {
                switch (node.event().trigger()) {
                    case TIMER, CONDITION -> waitStates.awaitEvent(node, token, () -> complete(token));
                    case LINK -> complete(token);
                    default -> waitStates.awaitResult(token, () -> complete(token));
                }
            }
            case THROW, END -> throwEvent(token);
            default -> executeTask(token);
        }
    }

    private void executeTask(BacktestToken token) {
        ElementDetails detail = plan.detail(token.node);
        if (detail.hasJavaHandler()
                || detail.external()
                || plan.template(token.node).filter(TemplateTask::throwsErrors).isPresent()) {
            var visible = token.variables.visible();
            evaluator.consumeBudget(visible.size(), token.node.id());
            outcome.handlerInputs
                    .computeIfAbsent(token.node.id(), id -> new ArrayList<>())
                    .add(visible);
        }
        if (detail.waits()) {
            waitStates.awaitResult(token, () -> complete(token));
        } else {
            complete(token);
        }
    }

    private void throwEvent(BacktestToken token) {
        BacktestToken scope = token.scope.orElseThrow();
        switch (token.node.event().trigger()) {
            case NONE, MESSAGE -> executeTask(token);
            case TERMINATE -> {
                scope.children.stream().filter(other -> other != token).toList().forEach(BacktestToken::remove);
                complete(token);
            }
            case LINK -> {
                token.remove();
                spawnToken(
                        plan.model().links(token.node, Kind.CATCH).stream()
                                .findFirst()
                                .orElseThrow(() -> new UndecidedException(Reason.STUCK, token.node.id())),
                        scope);
            }
            default -> throw new UndecidedException(Reason.NOT_INTERPRETED, token.node.id());
        }
    }

    private void triggerEvent(ProcessNode event, BacktestToken host, boolean interrupts) {
        BacktestToken token = new BacktestToken(event, host.scope.orElseThrow());
        token.occurrence = visited.merge(event.id(), 1, Integer::sum) - 1;
        if (interrupts) {
            host.remove();
        }
        scheduler.scheduleFirst(token, () -> complete(token));
    }

    private void joinParallel(BacktestToken token) {
        token.joining = true;
        if (tokensAtJoin(token).size() >= token.node.incoming().size()) {
            merge(token);
        }
    }

    /** @return whether a join fired because no other token can still reach it */
    private boolean joinInclusive(BacktestToken scope) {
        for (BacktestToken token : scope.children) {
            boolean ready = token.joining
                    && token.node.is(Kind.INCLUSIVE)
                    && scope.children.stream()
                            .noneMatch(other -> other.node != token.node && plan.canReach(other.node, token.node));
            if (ready) {
                merge(token);
                return true;
            }
            if (joinInclusive(token)) {
                return true;
            }
        }
        return false;
    }

    private static List<BacktestToken> tokensAtJoin(BacktestToken token) {
        return token.scope.orElseThrow().children.stream()
                .filter(other -> other.joining && other.node == token.node)
                .toList();
    }

    private void merge(BacktestToken token) {
        List<BacktestToken> waiting = tokensAtJoin(token);
        if (waiting.stream().map(other -> other.via).distinct().count() < waiting.size()) {
            throw new UndecidedException(Reason.NOT_INTERPRETED, token.node.id()); // two tokens on one flow
        }
        tokensAtJoin(token).stream().filter(other -> other != token).forEach(BacktestToken::remove);
        complete(token);
    }

    private void complete(BacktestToken token) {
        ProcessNode node = token.node;
        BacktestToken scope = token.scope.orElseThrow();
        stepResults.effectsOf(node, token.occurrence, scheduler.now()).forEach(effect -> apply(effect, token));
        if (node.is(Kind.RULE) && !plan.detail(node).waits()) {
            decide(token);
        }
        plan.detail(node)
                .outputs()
                .forEach((name, expression) -> apply(
                        compute(
                                token,
                                () -> stepResults.resolveOutput(
                                        token, name, evaluator.evaluate(expression, token.variables, node.id()))),
                        scope));
        if (BacktestOutcome.isCounted(node)) {
            outcome.steps.merge(node.id(), 1, Integer::sum);
        }
        List<Flow> taken = reads.evaluate(stepResults.isUnchanged(token), () -> selectFlows(node, scope.variables));
        token.remove();
        for (Flow flow : taken.reversed()) {
            stepResults.requireSameListeners(flow.id());
            if (BacktestOutcome.isChoice(node)) {
                outcome.branches.merge(flow.id(), 1, Integer::sum);
            }
            spawnToken(plan.node(flow.target()), scope).via = flow.id();
        }
        if (scope.children.isEmpty()) {
            scheduler.scheduleFirst(scope, scope == root ? () -> end(node) : () -> complete(scope));
        }
    }

    private Assigned compute(BacktestToken token, Supplier<Assigned> mapping) {
        return reads.label(reads.evaluate(stepResults.isUnchanged(token), mapping));
    }

    private void decide(BacktestToken token) {
        DecisionOutcome result = reads.evaluate(
                stepResults.isUnchanged(token),
                () -> evaluator.decide(token.node, token.variables, scheduler.now(), outcome.decisions));
        token.variables.setLocal(reads.label(new Assigned("decisionResult", result.rows(), false)));
        String variable = token.node.decisionCall().result();
        if (!variable.isEmpty()) {
            try {
                apply(
                        reads.label(new Assigned(
                                variable, result.map(token.node.decisionCall().mapping()), false)),
                        token);
            } catch (EngineException tooManyEntries) {
                throw new UndecidedException(Reason.STUCK, token.node.id());
            }
        }
    }

    private List<Flow> selectFlows(ProcessNode node, ReplayedVariables variables) {
        List<Flow> taken = new ArrayList<>();
        for (Flow flow : node.outgoing()) {
            boolean enabled = node.is(Kind.PARALLEL)
                    || !flow.id().equals(node.defaultFlow())
                            && flow.condition()
                                    .map(condition -> evaluator.evaluateCondition(condition, variables, node.id()))
                                    .orElse(true);
            if (enabled) {
                taken.add(flow);
                if (node.is(Kind.EXCLUSIVE)) {
                    break;
                }
            }
        }
        if (taken.isEmpty() && !node.outgoing().isEmpty()) {
            taken.add(node.outgoing().stream()
                    .filter(flow -> flow.id().equals(node.defaultFlow()))
                    .findFirst()
                    .orElseThrow(() -> new UndecidedException(Reason.STUCK, node.id())));
        }
        return taken;
    }

    private void apply(StepEffect effect, BacktestToken at) {
        switch (effect) {
            case Assigned variable -> {
                at.variables.set(variable);
                waitStates.markChanged(variable.name());
            }
            case StepEffect.StatusSet change -> outcome.status = change.status();
            case StepEffect.ClockStarted limits -> updateDeadlines(outcome.slaClock.start(limits, scheduler.now()));
            case StepEffect.DeadlinesSet dates -> outcome.slaClock.startWithDates(dates, scheduler.now());
        }
    }

    private void updateDeadlines(StepEffect.DeadlinesSet dates) {
        apply(new Assigned(SlaPolicy.PROMISED_DUE, dates.promised(), false), root);
        apply(new Assigned(SlaPolicy.STATUTORY_DUE, dates.statutory(), false), root);
        scheduler.reschedule(SlaPolicy.PROMISED_DUE, dates.promised());
        scheduler.reschedule(SlaPolicy.STATUTORY_DUE, dates.statutory());
    }

    /** Ends the case. If the model set no outcome, only a regular end counts as completed. */
    private void end(ProcessNode last) {
        root.remove();
        outcome.ended = Optional.of(scheduler.now());
        if (!new StepEffect.StatusSet(outcome.status).isOutcome()) {
            outcome.status = plan.model().isRegularEnd(last) ? Status.COMPLETED : Status.TERMINATED;
        }
    }
}
