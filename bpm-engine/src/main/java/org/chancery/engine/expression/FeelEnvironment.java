package org.chancery.engine.expression;

import java.time.ZoneId;
import java.util.function.Function;
import java.util.function.LongConsumer;
/**
 * What an evaluation needs from its caller.
 *
 * @param variables returns a case value, or null if the variable is not set; its exceptions propagate
 * @param zone the zone of times without an offset
 * @param meter receives the units that each evaluation has spent, even if it fails
 */
public record FeelEnvironment(Function<String, Object> variables, ZoneId zone, LongConsumer meter) {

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
