package org.chancery.engine.backtest;

import java.util.HashMap;
import java.util.Map;
import org.chancery.engine.DecisionResult;
import org.chancery.engine.EngineException;
import org.chancery.engine.conformance.DmnDecision;
import org.chancery.engine.conformance.ExpressionResult;
import org.chancery.engine.conformance.FeelEvaluator;

/**
 * Evaluates a decision outside any case with the conformance checker's evaluator. Uses no engine and writes nothing.
 */
public record StandaloneDecisionEvaluator(DmnDecision decision, Map<String, Object> inputs) {

    /**
     * @param version the file's version, copied to the result along with {@code sha256}
     * @throws EngineException.Failed if the table does not yield a valid result
     */
    public DecisionResult evaluate(int version, String sha256) {
        FeelEvaluator feel = new FeelEvaluator();
        SimulatedVariables variables = new SimulatedVariables(withheld -> {});
        inputs.forEach((name, value) -> variables.set(new StepEffect.Assigned(name, value, false)));
        Map<String, ExpressionResult> columns = new HashMap<>();
        decision.inputs()
                .forEach(input -> columns.put(input.id(), feel.evaluate(input.expression(), variables.facts())));
        try {
            EvaluatedDecision decided = EvaluatedDecision.of(feel, "", decision, columns, variables.facts());
            return new DecisionResult(version, sha256, decided.rules(), decided.result());
        } catch (UndecidedException e) {
            throw new EngineException.Failed("the table's rules conflict or cannot be evaluated", e);
        }
    }
}
