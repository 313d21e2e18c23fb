package org.chancery.engine.scripting;

import java.lang.reflect.Method;
import java.time.ZoneOffset;
import java.util.Map;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.value.CaseValues;
import org.chancery.engine.expression.JuelTemplate;
import org.operaton.bpm.engine.ProcessEngineException;
import org.operaton.bpm.engine.impl.el.Expression;
import org.operaton.bpm.engine.impl.el.ExpressionManager;

/**
 * Evaluates all of Operaton's JUEL as a {@link JuelTemplate}, including expressions from outside a validated deployment,
 * such as queries. Service task handlers resolve before variables, so a variable cannot shadow one.
 */
public record RestrictedExpressionEvaluator(Map<Object, Object> handlers) implements ExpressionManager {

    /** An expression has no loops, so its result is at most as long as its source and the texts that it reads. */
    private static final CommandBudget CHARACTERS_READ = new CommandBudget(5_000_000);

    @Override
    public Expression createExpression(String text) {
        JuelTemplate template;
        try {
            template = JuelTemplate.parse(text);
        } catch (IllegalArgumentException e) {
            throw new ProcessEngineException("Expression '" + text + "' is rejected at '" + e.getMessage()
                    + "': only variables, literals and operators are allowed");
        }

        return new ReadOnlyExpression(
                text,
                template.isLiteral(),
                variables -> template.variableNames().stream()
                        .filter(handlers::containsKey)
                        .map(handlers::get)
                        .findFirst()
                        .orElseGet(() ->
                                ExpressionScope.evaluate(variables, text, scope -> evaluate(text, template, scope))));
    }

    private static Object evaluate(String text, JuelTemplate template, ExpressionScope scope) {
        try {
            return template.evaluate(
                    name -> read(text, scope, name), template.isLiteral() ? ZoneOffset.UTC : OfficeZone.current());
        } catch (IllegalArgumentException e) {
            throw new EngineException.NotPermitted("value.wrong-type", Map.of("expression", text));
        }
    }

    private static Object read(String text, ExpressionScope scope, String name) {
        scope.requireSet(name, text);
        Object value = scope.read(name);
        CHARACTERS_READ.spend(CaseValues.toText(value).length());
        return value;
    }

    /** Ignores Operaton's clock and user functions, which models must not call. */
    @Override
    public void addFunction(String name, Method function) {}
}
