package org.chancery.engine.expression;

import java.time.Instant;
import java.time.ZoneId;
import java.util.Map;
import java.util.function.Function;
import java.util.function.LongConsumer;
import org.chancery.engine.api.value.CaseValues;

/**
 * What an evaluation needs from its caller.
 *
 * @param variables returns a case value, or null if the variable is not set; its exceptions propagate
 * @param zone the zone of times without an offset
 * @param meter receives the units that each evaluation has spent, even if it fails
 */
public record FeelEnvironment(Function<String, Object> variables, ZoneId zone, LongConsumer meter) {

    /** Returns an environment in which these values hide the variables of the same names. */
    public FeelEnvironment with(Map<String, Object> values) {
        return new FeelEnvironment(
                name -> values.containsKey(name) ? values.get(name) : variables.apply(name), zone, meter);
    }

    /** Returns the environment of a decision that is recorded at this time. */
    public FeelEnvironment at(Instant time) {
        return with(Map.of(DmnDecision.TIME, CaseValues.asVariable(time, zone)));
    }

    <T> T run(Function<FeelScope, T> evaluation) {
        meter.accept(0); // an exhausted meter refuses before any work is done
        FeelScope scope = new FeelScope(this);
        try {
            return evaluation.apply(scope);
        } finally {
            meter.accept(scope.budget.spent());
        }
    }
}
