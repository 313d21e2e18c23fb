package org.chancery.engine.scripting;

import java.util.function.Function;
import org.operaton.bpm.engine.ProcessEngineException;
import org.operaton.bpm.engine.delegate.BaseDelegateExecution;
import org.operaton.bpm.engine.delegate.VariableScope;
import org.operaton.bpm.engine.impl.el.Expression;

/** Adapts a function to Operaton's expressions. */
public record ReadOnlyExpression(String text, boolean isLiteralText, Function<VariableScope, Object> function)
        implements Expression {

    @Override
    public Object getValue(VariableScope variables) {
        return function.apply(variables);
    }

    @Override
    public Object getValue(VariableScope variables, BaseDelegateExecution context) {
        return getValue(variables);
    }

    @Override
    public void setValue(Object value, VariableScope variables) {
        throw new ProcessEngineException("Expression '" + text + "' is read-only");
    }

    @Override
    public void setValue(Object value, VariableScope variables, BaseDelegateExecution context) {
        setValue(value, variables);
    }

    @Override
    public String getExpressionText() {
        return text;
    }

    @Override
    public String toString() {
        return text;
    }
}
