package org.chancery.engine.model;

import jakarta.el.ArrayELResolver;
import jakarta.el.CompositeELResolver;
import jakarta.el.ELContext;
import jakarta.el.ELResolver;
import jakarta.el.ListELResolver;
import jakarta.el.MapELResolver;
import java.lang.reflect.Method;
import java.util.Map;
import org.chancery.engine.gate.CommandBudget;
import org.operaton.bpm.engine.ProcessEngineException;
import org.operaton.bpm.engine.impl.el.Expression;
import org.operaton.bpm.engine.impl.el.JuelExpressionManager;
import org.operaton.bpm.engine.impl.el.ReadOnlyMapELResolver;
import org.operaton.bpm.engine.impl.el.VariableContextElResolver;
import org.operaton.bpm.engine.impl.el.VariableScopeElResolver;

/**
 * Restricts expressions at run time, as a second line of defence. Expressions from outside a validated deployment
 * (queries, filters, variables) are checked when parsed, and bean properties and methods cannot be resolved at all.
 * Service task handlers resolve before variables, so a variable cannot shadow one.
 */
public final class RestrictedExpressionEvaluator extends JuelExpressionManager {

    /** An expression has no loops, so its result is at most as long as its source and the texts that it reads. */
    private static final CommandBudget CHARACTERS_READ = new CommandBudget(5_000_000);

    private final Map<Object, Object> handlers;

    public RestrictedExpressionEvaluator(Map<Object, Object> handlers) {
        super(handlers);
        this.handlers = handlers;
    }

    @Override
    public Expression createExpression(String expression) {
        JuelValidator.findForbidden(expression).ifPresent(part -> {
            throw new ProcessEngineException("Expression '" + expression + "' is rejected at '" + part
                    + "': only variables, literals and operators are allowed");
        });
        return super.createExpression(expression);
    }

    /** Ignores Operaton's clock and user functions, which models must not call. */
    @Override
    public void addFunction(String name, Method function) {}

    @Override
    protected ELResolver createElResolver() {
        CompositeELResolver resolver = new CompositeELResolver() {
            @Override
            public Object getValue(ELContext context, Object base, Object property) {
                Object value = super.getValue(context, base, property);
                if (value instanceof String text) {
                    CHARACTERS_READ.spend(text.length());
                }
                return value;
            }
        };
        resolver.add(new ReadOnlyMapELResolver(handlers));
        resolver.add(new VariableScopeElResolver());
        resolver.add(new VariableContextElResolver());
        resolver.add(new ArrayELResolver(true));
        resolver.add(new ListELResolver(true));
        resolver.add(new MapELResolver(true));
        return resolver;
    }
}
