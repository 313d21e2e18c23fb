package org.chancery.engine.backtest;

import java.util.HashMap;
import java.util.Map;
import org.chancery.engine.Dispatch;
import org.chancery.engine.EngineException;
import org.chancery.engine.conformance.Decision;
import org.chancery.engine.conformance.Feel;
import org.chancery.engine.conformance.Truth;

/** Asks one decision of a file outside any case, by the second opinion's rules: no engine runs, nothing is written. */
public record Question(Decision decision, Map<String, Object> inputs) {

    /**
     * @param version and {@code sha256}, of the file, as the answer is to name them
     * @throws EngineException.Failed if the table gives no answer that an engine would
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
