package org.chancery.engine.conformance;

import static org.chancery.engine.conformance.ReplayScope.WITHHELD;
import static org.chancery.engine.conformance.VariableMapping.IN;
import static org.chancery.engine.conformance.VariableMapping.INPUT;
import static org.chancery.engine.conformance.VariableMapping.OUT;
import static org.chancery.engine.conformance.VariableMapping.OUTPUT;
import static org.chancery.engine.conformance.VariableMapping.RESULT;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;
import org.chancery.engine.api.value.CaseValues;
import org.chancery.engine.spi.conformance.CheckerFinding;

/**
 * Applies the variables that one record sets. It recomputes each one that the model computes, and lists the others as
 * premises: those that are withheld, and those that people, workers and handlers supply.
 *
 * <p>Input parameters precede the start of their activity. All other mappings follow the step that makes them due, and
 * precede the start of the next activity.
 */
final class VariableChecker {

    private final ReplayedCaseState state;
    private final RecordCheckState recordState;
    private final FeelEvaluator feel;
    private final FindingCollector findings;
    private final List<RecordStep> inputs = new ArrayList<>();
    private final List<DueMapping> due = new ArrayList<>();

    /** Deviations, unless the record turns out to submit a form. Witnesses do not know which fields a form has. */
    private final List<CheckerFinding> unlessFormSubmitted = new ArrayList<>();

    /** The variables that have come with the command, each with the scope that holds it. */
    private final List<Map.Entry<String, Map<String, Object>>> submitted = new ArrayList<>();

    private boolean hasEndedActivity;
    private boolean formSubmitted;

    private Optional<ReplayedActivity> lastStarted = Optional.empty();

    /** @param target finds the facts of the scope that will hold the variable */
    private record DueMapping(
            ReplayedActivity activity,
            String kind,
            String name,
            Supplier<ExpressionResult> expected,
            Supplier<Map<String, Object>> target) {}

    VariableChecker(
            ReplayedCaseState state, RecordCheckState recordState, FeelEvaluator feel, FindingCollector findings) {
        this.state = state;
        this.recordState = recordState;
        this.feel = feel;
        this.findings = findings;
    }

    void onActivityStarted(RecordStep step, ReplayedActivity activity) {
        reportMissing(step);
        lastStarted = Optional.of(activity);
        if (!activity.multiInstanceBody) {
            EvaluationFacts outside = activity.evaluationFacts(); // input parameters do not see each other
            mappings(activity, INPUT)
                    .forEach(mapping -> due.add(new DueMapping(
                            activity,
                            INPUT,
                            mapping.name(),
                            () -> mapping.source().apply(feel, outside),
                            activity::locals)));
            inputs.stream()
                    .filter(input -> input.element().equals(activity.node.id()))
                    .forEach(this::applyNow);
            inputs.removeIf(input -> input.element().equals(activity.node.id()));
            reportMissing(step);
            expect(activity, RESULT);
        }
        dropInputs();
    }

    /** Only a conditional event can interrupt an activity between its input parameters and its start. */
    void dropInputs() {
        boolean interruptible = lastStarted.stream()
                .flatMap(activity -> activity.scope.model.nodes().values().stream())
                .anyMatch(node -> node.isTriggeredBy(ProcessNode.Trigger.CONDITION));
        if (!inputs.isEmpty()
                && !(interruptible && inputs.stream().allMatch(this::isInputOfModel))
                && !recordState.repaired) {
            recordState.unexplained.add(
                    "the input parameters of " + inputs.getFirst().element());
        }
        inputs.clear();
    }

    private boolean isInputOfModel(RecordStep input) {
        Set<String> names = new TreeSet<>(input.facts().keySet());
        names.addAll(input.object("set").keySet());
        state.scopes().stream()
                .flatMap(scope -> scope.model.node(input.element()).stream())
                .flatMap(node -> node.mappings().stream())
                .filter(mapping -> mapping.kind().equals(INPUT))
                .forEach(mapping -> names.remove(mapping.name()));
        return names.isEmpty();
    }

    void onActivityEnded(ReplayedActivity activity) {
        formSubmitted |= activity.node.is(ProcessNode.Kind.USER);
        if (!hasEndedActivity && lastStarted.isEmpty() && !recordState.repaired) {
            // In another scope, a value could hide an answer from the steps that read it, or be hidden itself.
            submitted.stream()
                    .filter(value -> activity.holderOf(value.getKey()) != value.getValue())
                    .filter(value -> !VariableSources.LEGAL_CLOCK.contains(value.getKey()))
                    .forEach(value -> recordState.unexplained.add(value.getKey() + " in that scope"));
        }
        hasEndedActivity = true;
        if (!activity.multiInstanceBody) {
            expect(activity, OUTPUT);
        }
    }

    void onCancelled(RecordStep step) {
        due.removeIf(mapping -> mapping.activity().tag.equals(step.instance()));
    }

    /** Returns the handler of the step that has started last in this record. */
    Optional<ProcessNode.HandlerCall> runningHandler() {
        return lastStarted.flatMap(activity -> activity.node.handlerCall());
    }

    /** Returns the facts that a decision reads: those of the business rule task that has just started. */
    Optional<EvaluationFacts> factsAt(RecordStep step) {
        return lastStarted.filter(task -> task.node.id().equals(step.element())).map(ReplayedActivity::evaluationFacts);
    }

    /** Makes a recomputed decision available to its task's output parameters, and expects the result variable. */
    void onDecision(ExpressionResult decisionResult, ExpressionResult resultValue) {
        lastStarted.ifPresent(task -> {
            task.locals().put("decisionResult", decisionResult.known() ? decisionResult.value() : WITHHELD);
            String name = task.node.decisionCall().result();
            if (!name.isEmpty()) {
                due.addFirst(new DueMapping(task, "", name, () -> resultValue, () -> task.holderOf(name)));
            }
        });
    }

    private void expect(ReplayedActivity activity, String kind) {
        mappings(activity, kind)
                .forEach(mapping -> due.add(new DueMapping(
                        activity,
                        kind,
                        mapping.name(),
                        () -> mapping.source().apply(feel, activity.evaluationFacts()),
                        () -> kind.equals(OUTPUT)
                                ? activity.scope.holderOf(mapping.name())
                                : activity.holderOf(mapping.name()))));
    }

    /** Expects the variables that pass into ({@code in}) or out of a called process. All are read before any is set. */
    void expectCallParameters(ReplayScope called, String kind) {
        ReplayedActivity caller = called.owner.orElseThrow();
        for (VariableMapping mapping : mappings(caller, kind)) {
            Map<String, Object> source =
                    kind.equals(OUT) ? called.variables() : mapping.local() ? caller.locals() : caller.variables();
            EvaluationFacts facts = (kind.equals(OUT) ? called : caller.scope).toEvaluationFacts(source);
            for (String name : mapping.name().isEmpty() ? new TreeSet<>(source.keySet()) : Set.of(mapping.name())) {
                ExpressionResult value = mapping.name().isEmpty()
                        ? facts.read(name)
                        : mapping.source().apply(feel, facts);
                due.removeIf(
                        earlier -> earlier.kind().equals(kind) && earlier.name().equals(name));
                due.add(new DueMapping(
                        caller,
                        kind,
                        name,
                        () -> value,
                        () -> kind.equals(IN)
                                ? called.facts
                                : mapping.local() ? caller.locals() : caller.holderOf(name)));
            }
        }
    }

    private static List<VariableMapping> mappings(ReplayedActivity activity, String kind) {
        return activity.node.mappings().stream()
                .filter(mapping -> mapping.kind().equals(kind))
                .toList();
    }

    /** Applies a {@code variable} transition. */
    void apply(RecordStep step) {
        step.facts()
                .forEach((name, value) -> recordState
                        .assigned
                        .computeIfAbsent(name, first -> new ArrayList<>())
                        .add(value));
        String kind = step.text("mapping");
        if (kind.equals(OUT) && due.isEmpty()) { // an error or escalation leaves a process that has not ended
            state.scope(step.scope())
                    .filter(scope -> scope.node.is(ProcessNode.Kind.PROCESS) && scope.owner.isPresent())
                    .ifPresent(called -> expectCallParameters(called, OUT));
        }
        if (kind.equals(INPUT)) {
            inputs.add(step);
        } else {
            applyNow(step);
        }
    }

    private void applyNow(RecordStep step) {
        Map<String, Object> values = new TreeMap<>();
        step.object("set").keySet().forEach(name -> values.put(name, WITHHELD));
        step.facts().forEach((name, value) -> values.put(name, CaseValues.asVariable(value, state.zone())));
        for (DueMapping mapping : List.copyOf(due)) {
            if (mapping.kind().equals(step.text("mapping")) && values.containsKey(mapping.name())) {
                due.remove(mapping);
                check(step, mapping, values.remove(mapping.name()));
            } else if (mapping.kind().equals(OUTPUT)) {
                break; // later output parameters can read this one
            }
        }
        if (!values.isEmpty()) {
            accept(step, values);
        }
    }

    private void check(RecordStep step, DueMapping mapping, Object recorded) {
        ReplayedActivity activity = mapping.activity();
        ExpressionResult expected = mapping.expected().get();
        ReplayScope receiver = mapping.kind().equals(IN) ? activity.childScope.orElse(activity.scope) : activity.scope;
        if (!expected.known()) {
            findings.addUnchecked(step, activity.node.id(), expected);
        } else if (recorded == WITHHELD && !receiver.model.checkedFacts().contains(mapping.name())) {
            findings.addUnchecked(step, activity.node.id(), ExpressionResult.missing(Set.of(mapping.name())));
            // A member sees all but personal values, and a result is personal only if its expression reads one.
            recordState.unexplained.add(mapping.name() + " to a personal value");
        } else if (recorded == WITHHELD || !CaseValues.areEqual(recorded, expected.value())) {
            boolean shown = !step.object("set").containsKey(mapping.name()); // findings never quote a disclosed value
            findings.addDeviation(
                    step,
                    activity.node.id(),
                    "result-differs",
                    Map.of(
                            "fact",
                            mapping.name(),
                            "told",
                            shown ? RecordedValues.format(recorded) : "?",
                            "expected",
                            shown ? RecordedValues.format(expected.value()) : "?"));
        }
        mapping.target().get().put(mapping.name(), recorded);
    }

    /** Applies values that no mapping computes. They arrive with the command, before any step starts, or from a handler. */
    private void accept(RecordStep step, Map<String, Object> values) {
        Optional<ReplayScope> named = state.scope(step.instance());
        Optional<ReplayedActivity> task =
                state.activity(step.instance()).or(() -> lastStarted); // a passed one has no tag
        Optional<ReplayScope> scope = named.or(() -> task.map(found -> found.scope));
        boolean replacesResult = lastStarted
                .filter(started ->
                        values.containsKey(started.node.decisionCall().result()))
                .isPresent();
        if (scope.isEmpty() || (replacesResult || !step.text("mapping").isEmpty()) && !recordState.repaired) {
            recordState.unexplained.add("the variables " + values.keySet());
        }
        if (scope.isEmpty()) {
            return;
        }
        Map<String, Object> holder =
                named.map(found -> found.facts).orElseGet(() -> task.get().locals());
        holder.putAll(values);
        if (lastStarted.isEmpty() && !hasEndedActivity) {
            values.keySet().forEach(name -> submitted.add(Map.entry(name, holder)));
        }
        values.keySet().retainAll(scope.get().model.checkedFacts());
        VariableSources sources = scope.get().model.sources();
        boolean byHandler = sources.hasListeners()
                || lastStarted.filter(started -> started.node.callsHandler()).isPresent();
        boolean atStart = scope.get().owner.isEmpty() && !scope.get().started;
        values.forEach((name, value) -> {
            CheckerFinding unexpected = findings.newDeviation(step, "", "variable-unexpected", Map.of("fact", name));
            boolean explained = byHandler || atStart || sources.supplied().contains(name);
            if (value == WITHHELD || !explained && lastStarted.isPresent()) {
                findings.add(unexpected);
            } else if (!explained && sources.computed().contains(name)) {
                unlessFormSubmitted.add(unexpected);
            }
        });
        if (!values.isEmpty()) {
            String facts = String.join(", ", values.keySet());
            lastStarted.ifPresentOrElse(
                    handler -> findings.add(
                            CheckerFinding.Kind.PREMISE,
                            step.leaf(),
                            step.number(),
                            handler.node.id(),
                            "set-by-handler",
                            Map.of("facts", facts)),
                    () -> findings.add(
                            CheckerFinding.Kind.PREMISE,
                            step,
                            "supplied",
                            Map.of(
                                    "facts",
                                    facts,
                                    "organisation",
                                    step.actor()
                                            .map(RecordStep.StepActor::organisation)
                                            .orElse("-"))));
        }
    }

    /** An administrator corrects what was entered in a form. */
    void onEdited() {
        formSubmitted = true;
    }

    void endOfRecord(RecordStep last) {
        reportMissing(last);
        if (!formSubmitted) {
            unlessFormSubmitted.forEach(findings::add);
        }
    }

    /** Reports the mappings that should have run by now. A modification or migration may skip them. */
    void reportMissing(RecordStep step) {
        if (recordState.interventions.isEmpty()) {
            due.forEach(mapping -> findings.addDeviation(
                    step, mapping.activity().node.id(), "variable-missing", Map.of("fact", mapping.name())));
        }
        due.clear();
    }
}
