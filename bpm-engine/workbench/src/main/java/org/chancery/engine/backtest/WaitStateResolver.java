package org.chancery.engine.backtest;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.chancery.engine.api.workbench.BacktestService.Reason;
import org.chancery.engine.conformance.ProcessNode;
import org.chancery.engine.conformance.ProcessNode.Kind;

/** Schedules the events that simulated tokens wait for: results, timers, messages and conditions. */
final class WaitStateResolver {

    /** A condition for which a token waits. */
    private record ConditionSubscription(BacktestToken token, ProcessNode event, Runnable action) {}

    private final BacktestPlan plan;
    private final RecordedCase recordedCase;
    private final Instant horizon;
    private final StepResultProvider stepResults;
    private final BacktestExpressionEvaluator evaluator;
    private final BacktestEventScheduler scheduler;
    private final List<ConditionSubscription> subscriptions = new ArrayList<>();
    private final Set<String> changed = new HashSet<>();

    /** @param horizon the end time used for activity instances that are still active */
    WaitStateResolver(
            BacktestPlan plan,
            RecordedCase recordedCase,
            Instant horizon,
            StepResultProvider stepResults,
            BacktestExpressionEvaluator evaluator,
            BacktestEventScheduler scheduler) {
        this.plan = plan;
        this.recordedCase = recordedCase;
        this.horizon = horizon;
        this.stepResults = stepResults;
        this.evaluator = evaluator;
        this.scheduler = scheduler;
    }

    void markChanged(String variable) {
        changed.add(variable);
    }

    /** Schedules a step's completion after its recorded or assumed duration. */
    void awaitResult(BacktestToken token, Runnable action) {
        Optional<RecordedCase.Activity> activity = stepResults.findRecorded(token.node, token.occurrence);
        if (activity.isEmpty()) {
            scheduler.scheduleAt(
                    scheduler.now().plus(stepResults.assumeDuration(token.node)),
                    BacktestEventScheduler.LAST,
                    token,
                    action);
        } else if (activity.get().isCompleted()) {
            Instant completedAt = scheduler.now().plus(activity.get().duration(horizon));
            scheduler.scheduleAt(completedAt, activity.get().lastLeaf(), token, action);
        } else {
            abortAfterRecordedWait(token, activity.get(), token.node);
        }
    }

    /** Aborts the simulation once the token waits longer than the case did, since later events are unknown. */
    private void abortAfterRecordedWait(BacktestToken token, RecordedCase.Activity activity, ProcessNode awaited) {
        scheduler.scheduleAt(
                scheduler.now().plus(activity.duration(horizon)).plusMillis(1),
                BacktestEventScheduler.LAST,
                token,
                () -> {
                    throw new UndecidedException(Reason.NOT_ANSWERED, awaited.id());
                });
    }

    /** @param action runs when the event occurs, unless the token has been removed */
    void awaitEvent(ProcessNode event, BacktestToken token, Runnable action) {
        if (token.isRemoved()) {
            return;
        }
        switch (event.event().trigger()) {
            case TIMER ->
                scheduler.scheduleTimer(
                        evaluator.dueDate(event, token.variables, scheduler.now()),
                        BacktestExpressionEvaluator.variableName(event.event().detail())
                                .orElse(""),
                        token,
                        action);
            case CONDITION -> {
                if (!event.event().interrupting() || event.event().condition().isEmpty()) {
                    throw new UndecidedException(Reason.NOT_INTERPRETED, event.id());
                }
                ConditionSubscription subscription = new ConditionSubscription(token, event, action);
                subscriptions.add(subscription);
                evaluate(subscription);
            }
            case MESSAGE, SIGNAL, ERROR -> awaitExternalEvent(event, token, action);
            case COMPENSATION, ESCALATION, CANCEL -> {} // the events that throw these are not supported
            default -> throw new UndecidedException(Reason.NOT_INTERPRETED, event.id());
        }
    }

    /** Schedules an external event with its recorded delay after the token's arrival. */
    private void awaitExternalEvent(ProcessNode event, BacktestToken token, Runnable action) {
        RecordedCase.Activity host = stepResults
                .findRecorded(token.node, token.occurrence)
                .filter(activity -> stepResults.hasSameSignature(event.id()))
                .orElseThrow(() -> new UndecidedException(Reason.NOT_ANSWERED, event.id()));
        for (RecordedCase.Activity occurrence : recordedCase.activitiesAt(event.id())) {
            if (occurrence.start.leaf() > host.start.leaf() && occurrence.start.leaf() <= host.lastLeaf()) {
                Duration after = Duration.between(host.start.at(), occurrence.start.at());
                scheduler.scheduleAt(scheduler.now().plus(after), occurrence.start.leaf(), token, action);
            }
        }
        if (token.node.is(Kind.EVENT_GATEWAY)) {
            abortAfterRecordedWait(token, host, event);
        }
    }

    /** Re-evaluates the conditions affected by changed variables. */
    void reevaluateConditions() {
        if (changed.isEmpty()) {
            return;
        }
        subscriptions.removeIf(subscription -> subscription.token().isRemoved());
        List<ConditionSubscription> affected = subscriptions.stream()
                .filter(subscription -> {
                    String watched = plan.detail(subscription.event()).watchedVariable();
                    return watched.isEmpty() || changed.contains(watched);
                })
                .toList();
        changed.clear();
        affected.forEach(this::evaluate);
    }

    private void evaluate(ConditionSubscription subscription) {
        ProcessNode event = subscription.event();
        if (!subscription.token().isRemoved()
                && evaluator.evaluateCondition(
                        event.event().condition().orElseThrow(), subscription.token().variables, event.id())) {
            subscription.action().run();
        }
    }
}
