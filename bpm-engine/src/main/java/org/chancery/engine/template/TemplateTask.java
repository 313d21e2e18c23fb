package org.chancery.engine.template;

import java.util.Map;
import java.util.Set;
import org.chancery.engine.ServiceTaskHandler;
import org.chancery.engine.expression.StaticType;

/**
 * A {@link TaskTemplate} with the properties of one task. Implement it as a record: a backtest reuses a task's recorded
 * results only if both versions of the task are equal.
 */
public interface TemplateTask extends ServiceTaskHandler {

    /** Returns the variables that must be set on every path to the task, and must not be personal. */
    default Set<String> inputs() {
        return Set.of();
    }

    /** Returns the variables that are set after the task. */
    default Map<String, StaticType> outputs() {
        return Map.of();
    }

    /** Returns the outputs that the case page shows as results. */
    default Set<String> results() {
        return Set.of();
    }
}
