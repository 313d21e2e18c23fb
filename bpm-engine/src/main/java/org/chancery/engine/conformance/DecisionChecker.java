package org.chancery.engine.conformance;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.chancery.engine.conformance.DmnEvaluator.Hit;
import org.chancery.engine.conformance.DmnEvaluator.Outcome;

/** Checks a recorded decision against its table: inputs, matched rules and outputs. */
final class DecisionChecker {

    private final VerifiedModelCache models;
    private final DeploymentTracker deployments;
    private final FeelEvaluator feel;
    private final RecordCheckState recordState;
    private final FindingCollector findings;

    DecisionChecker(
            VerifiedModelCache models,
            DeploymentTracker deployments,
            FeelEvaluator feel,
            RecordCheckState recordState,
            FindingCollector findings) {
        this.models = models;
        this.deployments = deployments;
        this.feel = feel;
        this.recordState = recordState;
        this.findings = findings;
    }

    void check(RecordStep step, ReplayScope scope) {
        Map<String, Object> recorded = step.object("decision");
        ModelRef ref = reference(recorded);
        String key = ref.key();
        if (isWrongVersion(step, scope, ref)) {
            findings.addDeviation(
                    step,
                    step.element(),
                    "other-decision",
                    Map.of("decision", key + " " + RecordedValues.format(recorded.get("version")) + " " + ref.hash()));
            remember(step, ref, Map.of(), Map.of(), false);
            return;
        }
        Optional<Map<String, DmnDecision>> file = models.decisions(ref.hash());
        Optional<DmnDecision> decision = file.map(decisions -> decisions.get(key));
        if (decision.isEmpty()) {
            findings.addUnchecked(step, step.element(), "model-missing", Set.of());
            remember(step, ref, Map.of(), Map.of(), false);
            return;
        }
        boolean expected = scope.model
                .node(step.element())
                .filter(node -> dependsOn(file.get(), node.decisionCall().decision(), key, new HashSet<>()))
                .isPresent();
        if (!expected) {
            findings.addDeviation(step, step.element(), "other-decision", Map.of("decision", key));
        }
        String root = scope.model
                .node(step.element())
                .map(node -> node.decisionCall().decision())
                .orElse("");
        List<RecordCheckState.DecisionStep> before = earlierInEvaluation(step.element(), root);
        checkRequiredDecisions(step, before, file.get(), decision.get(), ref);
        reevaluate(step, scope, decision.get(), recorded, before);
    }

    private static ModelRef reference(Map<String, Object> recorded) {
        long version = recorded.get("version") instanceof Number number ? number.longValue() : -1;
        return new ModelRef(String.valueOf(recorded.get("key")), version, String.valueOf(recorded.get("model")));
    }

    /** Returns the earlier decisions in the current evaluation, which ends with the element's root decision. */
    private List<RecordCheckState.DecisionStep> earlierInEvaluation(String element, String root) {
        List<RecordCheckState.DecisionStep> all = recordState.decisions.getOrDefault(element, List.of());
        int from = all.size();
        while (from > 0 && !all.get(from - 1).key().equals(root)) {
            from--;
        }
        return all.subList(from, all.size());
    }

    /** Checks that required decisions were evaluated earlier in the same evaluation, from the same file. */
    private void checkRequiredDecisions(
            RecordStep step,
            List<RecordCheckState.DecisionStep> before,
            Map<String, DmnDecision> file,
            DmnDecision decision,
            ModelRef ref) {
        decision.required().stream().filter(file::containsKey).sorted().forEach(key -> {
            Optional<ModelRef> last = before.stream()
                    .map(RecordCheckState.DecisionStep::decision)
                    .filter(known -> known.key().equals(key))
                    .reduce((first, next) -> next);
            if (last.isEmpty()) {
                findings.addDeviation(step, step.element(), "decision-missing", Map.of("decision", key));
            } else if (!last.get().hash().equals(ref.hash())) {
                String recorded =
                        key + " " + last.get().version() + " " + last.get().hash();
                findings.addDeviation(step, step.element(), "other-decision", Map.of("decision", recorded));
            }
        });
    }

    /** Returns whether the table was never deployed or is not the version that the task is bound to. */
    private boolean isWrongVersion(RecordStep step, ReplayScope scope, ModelRef decision) {
        if (!deployments.isKnownDecision(decision, step)) {
            return true;
        }
        Optional<ProcessNode.Binding> binding = scope.model
                .node(step.element())
                .filter(node -> node.decisionCall().decision().equals(decision.key()))
                .map(ProcessNode::binding);
        Optional<Boolean> bound =
                binding.flatMap(declared -> deployments.matchesDecisionBinding(declared, scope.ref, decision, step));
        if (binding.isPresent() && bound.isEmpty()) {
            findings.addUnchecked(
                    step, step.element(), "binding", Set.of(binding.get().toString()));
        }
        return bound.filter(expected -> !expected).isPresent();
    }

    /** Returns whether a decision is the task's own or one that it transitively requires. */
    private static boolean dependsOn(Map<String, DmnDecision> file, String from, String key, Set<String> seen) {
        return from.equals(key)
                || seen.add(from)
                        && file.containsKey(from)
                        && file.get(from).required().stream().anyMatch(next -> dependsOn(file, next, key, seen));
    }

    private void reevaluate(
            RecordStep step,
            ReplayScope scope,
            DmnDecision decision,
            Map<String, Object> recorded,
            List<RecordCheckState.DecisionStep> before) {
        Map<String, Object> values = scope.visibleFacts();
        Set<String> publicNames = new HashSet<>(scope.model.publicFacts());
        earlierOutputs(before).forEach((name, result) -> {
            publicNames.add(name);
            if (result.known()) {
                values.put(name, result.value());
            } else {
                publicNames.remove(name);
                values.remove(name);
            }
        });
        EvaluationFacts facts = EvaluationFacts.of(values, publicNames);
        Map<String, ExpressionResult> inputs = checkInputs(step, decision, object(recorded, "inputs"), facts);
        DmnEvaluator evaluator = new DmnEvaluator(feel, decision, inputs, facts);
        Outcome outcome = evaluator.evaluate();
        if (recorded.get("rules") instanceof List<?> rules) {
            checkRules(step, decision, outcome, rules);
        } else if (!outcome.isKnown()) {
            findings.addUnchecked(step, step.element(), outcome.reason(), outcome.missing());
        }
        Map<String, ExpressionResult> results = new LinkedHashMap<>();
        decision.outputs()
                .forEach(output -> results.put(
                        output.name(),
                        outcome.isKnown()
                                ? evaluator.output(outcome, output.name())
                                : new ExpressionResult(null, outcome.missing(), outcome.reason())));
        checkOutputs(step, outcome, results, object(recorded, "outputs"), recorded.containsKey("rules"));
        boolean multiValued =
                decision.hitPolicy().equals("COLLECT") || decision.hitPolicy().equals("RULE ORDER");
        remember(
                step,
                reference(recorded),
                results,
                evaluator.exportedOutputs(outcome),
                multiValued && decision.aggregation().isEmpty());
    }

    /** Returns the outputs of all earlier decisions in the evaluation, including those not directly required. */
    private static Map<String, ExpressionResult> earlierOutputs(List<RecordCheckState.DecisionStep> before) {
        Map<String, ExpressionResult> results = new HashMap<>();
        before.forEach(known -> results.putAll(known.exported()));
        return results;
    }

    /** Checks each recorded input against the value computed from earlier facts. */
    private Map<String, ExpressionResult> checkInputs(
            RecordStep step, DmnDecision decision, Map<String, Object> recorded, EvaluationFacts facts) {
        Map<String, ExpressionResult> inputs = new HashMap<>();
        for (DmnDecision.Input input : decision.inputs()) {
            String name = decision.recordedName(input);
            ExpressionResult computed = input.expression().text().isBlank()
                    ? ExpressionResult.unknown("language")
                    : feel.evaluate(input.expression(), facts);
            if (!recorded.containsKey(name)) {
                inputs.put(input.id(), ExpressionResult.missing(Set.of(name)));
                continue;
            }
            Object value = recorded.get(name);
            if (computed.known() && !RecordedValues.areEqual(computed.value(), value)) {
                findings.addDeviation(
                        step,
                        step.element(),
                        "input-differs",
                        Map.of(
                                "input",
                                name,
                                "told",
                                RecordedValues.format(value),
                                "expected",
                                RecordedValues.format(computed.value())));
            }
            // a recorded input that cannot be verified is treated as unknown
            inputs.put(
                    input.id(),
                    !computed.known()
                            ? computed
                            : input.type().startsWith("date")
                                    ? ExpressionResult.unknown("date")
                                    : ExpressionResult.of(value));
        }
        return inputs;
    }

    private void checkRules(RecordStep step, DmnDecision decision, Outcome outcome, List<?> recorded) {
        Set<String> rows = new TreeSet<>();
        recorded.forEach(row -> rows.add(String.valueOf(row)));
        Set<String> expected = new TreeSet<>();
        outcome.hits().forEach(hit -> expected.add(hit.row()));
        if (outcome.isKnown() ? !rows.equals(expected) : isImpossible(decision, outcome, rows, expected)) {
            findings.addDeviation(
                    step,
                    step.element(),
                    "rows-differ",
                    Map.of("decision", decision.id(), "told", format(rows), "expected", format(expected)));
        } else if (!outcome.isKnown()) {
            findings.addUnchecked(step, step.element(), outcome.reason(), outcome.missing());
        }
    }

    /** With uncertain rules, only a recorded rule that cannot match, or a missing one that must, is provably wrong. */
    private static boolean isImpossible(
            DmnDecision decision, Outcome outcome, Set<String> recorded, Set<String> certain) {
        Set<String> possible = new HashSet<>(certain);
        possible.addAll(outcome.uncertain());
        return !possible.containsAll(recorded)
                || !decision.hitPolicy().equals("FIRST") && !recorded.containsAll(certain);
    }

    private void checkOutputs(
            RecordStep step,
            Outcome outcome,
            Map<String, ExpressionResult> results,
            Map<String, Object> recorded,
            boolean byRow) {
        recorded.forEach((name, value) -> {
            ExpressionResult expected = byRow && outcome.isKnown()
                    ? outputsPerRule(outcome, name)
                    : results.getOrDefault(name, ExpressionResult.of(null));
            if (expected.known() && !RecordedValues.areEqual(expected.value(), value)) {
                findings.addDeviation(
                        step,
                        step.element(),
                        "output-differs",
                        Map.of(
                                "output",
                                name,
                                "told",
                                RecordedValues.format(value),
                                "expected",
                                RecordedValues.format(expected.value())));
            } else if (!expected.known() && outcome.isKnown()) {
                findings.addUnchecked(step, step.element(), expected);
            }
        });
    }

    /** Returns an output as it is recorded when rules are public: one value per matched rule. */
    private static ExpressionResult outputsPerRule(Outcome outcome, String name) {
        List<Object> values = new ArrayList<>();
        for (Hit hit : outcome.hits()) {
            ExpressionResult result = hit.outputs().get(name);
            if (result != null && !result.known()) {
                return result;
            }
            if (result != null) {
                values.add(result.value() == null ? "null" : result.value());
            }
        }
        return ExpressionResult.of(values.size() == 1 ? values.getFirst() : values);
    }

    private void remember(
            RecordStep step,
            ModelRef decision,
            Map<String, ExpressionResult> results,
            Map<String, ExpressionResult> exported,
            boolean multiValued) {
        recordState
                .decisions
                .computeIfAbsent(step.element(), element -> new ArrayList<>())
                .add(new RecordCheckState.DecisionStep(step, decision, results, exported, multiValued));
    }

    @SuppressWarnings("unchecked")
    private static Map<String, Object> object(Map<String, Object> recorded, String member) {
        return recorded.get(member) instanceof Map<?, ?> map ? (Map<String, Object>) map : Map.of();
    }

    private static String format(Set<String> rows) {
        return rows.isEmpty() ? "-" : String.join(", ", rows);
    }
}
