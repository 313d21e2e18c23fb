package org.chancery.engine.backtest;

import java.util.HashMap;
import java.util.Map;
import org.chancery.engine.Dispatch;
import org.chancery.engine.EngineException;
import org.chancery.engine.conformance.Decision;
import org.chancery.engine.conformance.Feel;
import org.chancery.engine.conformance.Truth;

/**
 * Evaluates a decision outside any case with the conformance checker's evaluator. Uses no engine and writes nothing.
 */
public record Question(Decision decision, Map<String, Object> inputs) {

    /**
     * @param version the file's version, copied to the result along with {@code sha256}
     * @throws EngineException.Failed if the table does not yield a valid result
     */
    public Dispatch.Answer answer(int version, String sha256) {
        Feel feel = new Feel();
        Variables variables = new Variables(withheld -> {});
        inputs.forEach((name, value) -> variables.set(new Effect.Assigned(name, value, false)));
        Map<String, Truth> columns = new HashMap<>();
        decision.inputs()
                .forEach(input -> columns.put(input.id(), feel.evaluate(input.expression(), variables.facts())));
        try {
            Decided decided = Decided.of(feel, "", decision, columns, variables.facts());
            return new Dispatch.Answer(version, sha256, decided.rules(), decided.result());
        } catch (Undecided none) {
            throw new EngineException.Failed("the table's rules conflict or cannot be evaluated", none);
        }
    }
}
