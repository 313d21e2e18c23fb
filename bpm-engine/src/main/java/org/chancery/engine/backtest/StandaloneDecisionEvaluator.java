package org.chancery.engine.backtest;

import java.time.Clock;
import java.util.Map;
import org.chancery.engine.DecisionResult;
import org.chancery.engine.EngineException;
import org.chancery.engine.expression.DecisionOutcome;
import org.chancery.engine.expression.DmnDecision;
import org.chancery.engine.expression.FeelEnvironment;
import org.chancery.engine.value.CaseValues;

/** Evaluates a decision outside any case. Uses no engine and writes nothing. */
public record StandaloneDecisionEvaluator(DmnDecision decision, Map<String, Object> inputs) {

    /**
     * @param version the file's version, copied to the result along with {@code sha256}
     * @param clock gives the decision's time and the office's zone
     * @throws EngineException.Failed if the table does not yield a valid result
     */
    public DecisionResult evaluate(int version, String sha256, Clock clock) {
        FeelEnvironment environment =
                new FeelEnvironment(name -> CaseValues.normalize(inputs.get(name)), clock.getZone(), units -> {});
        try {
            DecisionOutcome outcome = decision.evaluateWithRequirements(environment, clock.instant())
                    .getLast();
            return new DecisionResult(version, sha256, outcome.rules(), outcome.rows());
        } catch (EngineException e) {
            throw new EngineException.Failed("the table's rules conflict or cannot be evaluated", e);
        }
    }
}
