package org.chancery.engine.conformance;

import java.math.BigDecimal;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.chancery.engine.api.value.CaseValues;

/** Checks multi-instance activities: the instance count, when each may start and when enough have ended. */
final class MultiInstanceChecker {

    static final String COUNT = "nrOfInstances";

    private final RecordCheckState recordState;
    private final FeelEvaluator feel;
    private final FindingCollector findings;

    MultiInstanceChecker(RecordCheckState recordState, FeelEvaluator feel, FindingCollector findings) {
        this.recordState = recordState;
        this.feel = feel;
        this.findings = findings;
    }

    /** Checks that the count is not exceeded and that sequential instances do not overlap. */
    Optional<ActivationChecker.Cause> checkStart(RecordStep step, ReplayScope body) {
        body.instancesStarted++;
        ProcessNode.MultiInstance multiInstance = body.node.multiInstance().orElseThrow();
        Object count = body.facts.get(COUNT);
        computeExpectedCount(body, multiInstance);
        boolean tooMany = count instanceof Number number && body.instancesStarted > number.intValue();
        boolean overlapping = multiInstance.sequential() && !body.activities.isEmpty();
        if (tooMany || overlapping) {
            reportMismatch(step, body, String.valueOf(body.instancesStarted), RecordedValues.format(count));
        }
        return Optional.of(new ActivationChecker.Cause("", step.timerStart()));
    }

    /** Evaluates the model's cardinality once, when the count is recorded and before the first instance starts. */
    void computeExpectedCount(ReplayScope body, ProcessNode.MultiInstance multiInstance) {
        if (body.expectedInstances.isEmpty()) {
            ExpressionResult items = evaluateCollection(body, multiInstance);
            body.items = items.value() instanceof List<?> list ? Optional.of(list) : Optional.empty();
            body.expectedInstances = multiInstance
                    .cardinality()
                    .map(expected -> expected.text().matches("\\d{1,9}")
                            ? ExpressionResult.of(new BigDecimal(expected.text()))
                            : feel.evaluate(expected, body.evaluationFacts()))
                    .or(() -> Optional.of(
                            items.known()
                                    ? ExpressionResult.of(
                                            body.items.map(List::size).orElse(0))
                                    : items));
        }
    }

    private ExpressionResult evaluateCollection(ReplayScope body, ProcessNode.MultiInstance multiInstance) {
        EvaluationFacts facts = body.parent().orElseThrow().evaluationFacts();
        String collection = multiInstance.collection();
        return collection.contains("{")
                ? feel.evaluate(new ModelExpression(collection, ""), facts)
                : facts.read(collection);
    }

    /** Derives an instance's loop counter and item from its index. Records contain neither. */
    void setLoopVariables(RecordStep step, ReplayedActivity instance) {
        ReplayScope body = instance.scope;
        ProcessNode.MultiInstance multiInstance = body.node.multiInstance().orElseThrow();
        int index = step.members().get("index") instanceof Integer recorded ? recorded : -1;
        boolean valid = multiInstance.sequential()
                ? index == body.instancesStarted - 1
                : index >= 0
                        && body.facts.get(COUNT) instanceof Number count
                        && index < Math.max(count.intValue(), body.instancesStarted);
        if ((!body.startedIndexes.add(index) || !valid) && recordState.interventions.isEmpty()) {
            reportMismatch(step, body, String.valueOf(index + 1), String.valueOf(body.instancesStarted));
        }
        instance.locals().put("loopCounter", BigDecimal.valueOf(index));
        body.facts.put("nrOfActiveInstances", ReplayScope.WITHHELD);
        body.facts.put("nrOfCompletedInstances", ReplayScope.WITHHELD);
        if (!multiInstance.elementVariable().isEmpty()) {
            body.facts.put(multiInstance.elementVariable(), ReplayScope.WITHHELD);
            // A sequential loop reads the collection again, at a time that the record does not show.
            body.items
                    .filter(items -> valid && index < items.size())
                    .filter(items -> !multiInstance.sequential()
                            || items.equals(
                                    evaluateCollection(body, multiInstance).value()))
                    .ifPresent(items -> instance.locals().put(multiInstance.elementVariable(), items.get(index)));
        }
    }

    private void checkCount(RecordStep step, ReplayScope body, ProcessNode.MultiInstance multiInstance) {
        computeExpectedCount(body, multiInstance);
        ExpressionResult expected = body.expectedInstances.orElseThrow();
        Object recorded = body.facts.getOrDefault(COUNT, 0);
        if (!expected.known()) {
            findings.addUnchecked(step, body.node.id(), expected);
        } else if (!CaseValues.toText(expected.value()).equals(CaseValues.toText(recorded))) {
            reportMismatch(step, body, RecordedValues.format(recorded), RecordedValues.format(expected.value()));
        }
    }

    /** Checks that the body ends only when all instances have, or the completion condition is true. */
    void checkEnd(RecordStep step, ReplayedActivity activity) {
        ReplayScope inside = activity.childScope.orElseThrow();
        ProcessNode.MultiInstance multiInstance = activity.node.multiInstance().orElseThrow();
        Object recorded = inside.facts.getOrDefault(COUNT, 0); // an empty loop records no count
        int done = inside.instancesCompleted;
        if (recorded instanceof Number count && done == count.intValue() && inside.isEmpty()) {
            checkCount(step, inside, multiInstance);
            return;
        }
        Optional<ModelExpression> completionCondition = multiInstance.completionCondition();
        if (completionCondition.isEmpty() || !(recorded instanceof Number count)) {
            reportMismatch(step, inside, String.valueOf(done), RecordedValues.format(recorded));
            return;
        }
        Map<String, Object> facts = new HashMap<>();
        facts.put(COUNT, count);
        facts.put("nrOfCompletedInstances", done);
        facts.put("nrOfActiveInstances", multiInstance.sequential() ? 1 : count.intValue() - done);
        ExpressionResult satisfied = feel.evaluate(completionCondition.get(), inside.evaluationFacts(facts));
        recordState.allowCancellation(inside);
        if (!satisfied.known()) {
            findings.addUnchecked(step, activity.node.id(), satisfied);
        } else if (satisfied.isFalse() || !inside.isEmpty()) {
            findings.addDeviation(step, activity.node.id(), "unfinished", Map.of("open", inside.openElements()));
        } else {
            checkCount(step, inside, multiInstance);
        }
    }

    private void reportMismatch(RecordStep step, ReplayScope body, String recorded, String expected) {
        findings.addDeviation(step, body.node.id(), "instances-differ", Map.of("told", recorded, "expected", expected));
    }
}
