package org.chancery.engine.backtest;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.chancery.engine.api.cases.CaseService.Status;
import org.chancery.engine.api.workbench.BacktestService.Assumption;
import org.chancery.engine.api.workbench.BacktestService.Uncertainty;
import org.chancery.engine.conformance.ProcessNode;
import org.chancery.engine.expression.DecisionOutcome;
import org.chancery.engine.reevaluation.RecordedTransition;
import org.chancery.engine.reevaluation.StepEffect;

/** The outcome of one run of a case under a plan. */
final class BacktestOutcome {

    final BacktestPlan plan;
    final BacktestSlaClock slaClock;
    /** The number of completions of each {@linkplain #isCounted counted} element. */
    final Map<String, Integer> steps = new TreeMap<>();
    /** The number of times each flow from a {@linkplain #isChoice choice} gateway was taken. */
    final Map<String, Integer> branches = new TreeMap<>();

    /** The variables visible to a Java handler or external worker in each execution, by element. */
    final Map<String, List<Map<String, StepEffect.Assigned>>> handlerInputs = new TreeMap<>();

    final List<DecisionOutcome> decisions = new ArrayList<>();
    final Set<Assumption> assumptions = new HashSet<>();

    Status status = Status.OPEN;
    Optional<Instant> ended = Optional.empty();
    Optional<Uncertainty> uncertainty = Optional.empty();
    boolean readWithheld;
    /** True if the simulation used step statistics from other cases. */
    boolean usedStatistics;

    BacktestOutcome(BacktestPlan plan, BacktestSlaClock slaClock) {
        this.plan = plan;
        this.slaClock = slaClock;
    }

    static boolean isCounted(ProcessNode node) {
        return !node.isGateway()
                && !node.is(ProcessNode.Kind.PROCESS, ProcessNode.Kind.START)
                && !node.isTriggeredBy(ProcessNode.Trigger.LINK);
    }

    static boolean isChoice(ProcessNode node) {
        return node.is(ProcessNode.Kind.EXCLUSIVE, ProcessNode.Kind.INCLUSIVE)
                && node.outgoing().size() > 1;
    }

    /** Finds an element whose handler or worker lacks, or gets a different value for, an input of the other run. */
    Optional<String> findChangedHandlerInput(BacktestOutcome other) {
        return other.handlerInputs.keySet().stream()
                .filter(element -> {
                    var before = other.handlerInputs.get(element);
                    var after = handlerInputs.getOrDefault(element, List.of());
                    return IntStream.range(0, Math.min(before.size(), after.size()))
                            .anyMatch(nth -> !after.get(nth)
                                    .entrySet()
                                    .containsAll(before.get(nth).entrySet()));
                })
                .findFirst();
    }

    /** Returns whether the steps, branches, decisions, status and deadlines match the records. */
    boolean reproduces(RecordedCase recordedCase) {
        return uncertainty.isEmpty()
                && status == recordedCase.status
                && ended.isPresent() == recordedCase.hasEnded()
                && recordedCase.dates.equals(
                        slaClock.runs.reversed().stream().findFirst().map(BacktestSlaClock.ClockRun::dates))
                && recordedCase.activities.keySet().stream().allMatch(id -> plan.node(id) != null)
                && plan.model().nodes().values().stream().allMatch(node -> matchesPath(node, recordedCase))
                && matchesDecisions(recordedCase);
    }

    private boolean matchesPath(ProcessNode node, RecordedCase recordedCase) {
        if (isChoice(node)) {
            return node.outgoing().stream()
                    .allMatch(flow ->
                            branches.getOrDefault(flow.id(), 0).equals(recordedCase.flows.getOrDefault(flow.id(), 0)));
        }
        long completed = recordedCase.activitiesAt(node.id()).stream()
                .filter(RecordedCase.Activity::isCompleted)
                .count();
        return !isCounted(node) || steps.getOrDefault(node.id(), 0) == completed;
    }

    /** Compares the decisions. Those with different keys may occur in any order. */
    private boolean matchesDecisions(RecordedCase recordedCase) {
        List<DecisionOutcome> unmatched = new ArrayList<>(decisions);
        for (RecordedTransition transition : recordedCase.decisions) {
            String key = transition.members().path("decision").path("key").asString("");
            Optional<DecisionOutcome> next = unmatched.stream()
                    .filter(decided -> decided.decision().id().equals(key))
                    .findFirst();
            if (next.filter(transition::matches).isEmpty()) {
                return false;
            }
            unmatched.remove(next.get());
        }
        return unmatched.isEmpty();
    }
}
