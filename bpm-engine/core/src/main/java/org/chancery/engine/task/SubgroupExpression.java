package org.chancery.engine.task;

import java.util.Map;
import org.chancery.engine.api.EngineException.NotPermitted;
import org.operaton.bpm.engine.delegate.VariableScope;
import org.operaton.bpm.engine.impl.el.FixedValue;

/**
 * The candidate group of a task that has the property {@code subgroupFrom}: the model's group, a hyphen and the value of
 * a variable. The task therefore stays in the organisation that the model names, which is what witnesses check.
 */
final class SubgroupExpression extends FixedValue {

    private final String variable;

    SubgroupExpression(String group, String variable) {
        super(group);
        this.variable = variable;
    }

    @Override
    public Object getValue(VariableScope scope) {
        if (!(scope.getVariable(variable) instanceof String code) || !code.matches("[a-z0-9][a-z0-9-]{0,23}")) {
            throw new NotPermitted("value.not-set", Map.of("name", variable, "expression", variable));
        }
        return getExpressionText() + "-" + code;
    }
}
