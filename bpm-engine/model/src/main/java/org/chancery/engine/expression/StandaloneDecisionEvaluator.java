package org.chancery.engine.expression;

import java.time.Clock;
import java.util.Map;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.model.DecisionResult;
import org.chancery.engine.api.value.CaseValues;
import org.chancery.engine.spi.expression.CompiledDecision;

/** Evaluates a decision outside any case. Uses no engine and writes nothing. */
public record StandaloneDecisionEvaluator(CompiledDecision decision, Map<String, Object> inputs) {

    /**
     * @param version the file's version, copied to the result along with {@code sha256}
     * @param clock gives the decision's time and the office's zone
     * @throws EngineException.Failed if the table does not yield a valid result
     */
    public DecisionResult evaluate(int version, String sha256, Clock clock) {
        try {
            CompiledDecision.Result outcome =
                    decision.evaluate(name -> CaseValues.normalize(inputs.get(name)), clock.getZone(), clock.instant());
            return new DecisionResult(version, sha256, outcome.rules(), outcome.rows());
        } catch (EngineException e) {
            throw new EngineException.Failed("the table's rules conflict or cannot be evaluated", e);
        }
    }
}
