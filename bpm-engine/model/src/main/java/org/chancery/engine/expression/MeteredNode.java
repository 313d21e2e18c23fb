package org.chancery.engine.expression;

import java.math.BigDecimal;
import java.time.LocalDate;
import java.time.temporal.Temporal;
import java.util.List;
import java.util.stream.IntStream;
import org.kie.dmn.feel.lang.EvaluationContext;
import org.kie.dmn.feel.lang.Type;
import org.kie.dmn.feel.lang.ast.ASTNode;
import org.kie.dmn.feel.lang.ast.BaseNode;
import org.kie.dmn.feel.lang.ast.BetweenNode;
import org.kie.dmn.feel.lang.ast.FilterExpressionNode;
import org.kie.dmn.feel.lang.ast.ForExpressionNode;
import org.kie.dmn.feel.lang.ast.FunctionInvocationNode;
import org.kie.dmn.feel.lang.ast.IfExpressionNode;
import org.kie.dmn.feel.lang.ast.InNode;
import org.kie.dmn.feel.lang.ast.InfixOpNode;
import org.kie.dmn.feel.lang.ast.InfixOperator;
import org.kie.dmn.feel.lang.ast.IterationContextNode;
import org.kie.dmn.feel.lang.ast.NameRefNode;
import org.kie.dmn.feel.lang.ast.PathExpressionNode;
import org.kie.dmn.feel.lang.ast.QualifiedNameNode;
import org.kie.dmn.feel.lang.ast.QuantifiedExpressionNode;
import org.kie.dmn.feel.lang.ast.TemporalConstantNode;
import org.kie.dmn.feel.lang.types.BuiltInType;
import org.kie.dmn.feel.runtime.FEELFunction;
import org.kie.dmn.feel.runtime.functions.CustomFEELFunction;

/**
 * Wraps a node of the library's syntax tree. It charges each evaluation to the budget, turns the library's silent
 * errors into failures, and intercepts the nodes that would use reflection or unbounded work.
 */
final class MeteredNode extends BaseNode {

    private final BaseNode node;

    MeteredNode(BaseNode node) {
        this.node = node;
        setText(node.getText());
    }

    static BaseNode unwrap(ASTNode node) {
        return node instanceof MeteredNode metered ? metered.node : (BaseNode) node;
    }

    @Override
    public Type getResultType() { // only filters ask, to tell a condition from an index
        return node instanceof InfixOpNode infix && infix.isBoolean()
                        || node instanceof InNode
                        || node instanceof BetweenNode
                ? BuiltInType.BOOLEAN
                : BuiltInType.UNKNOWN;
    }

    @Override
    public Object evaluate(EvaluationContext context) {
        FeelScope scope = FeelScope.of(context).current(); // a copy, since the library's loops leave frames behind
        return scope.budget.step(getText(), () -> {
            Object result = compute(scope);
            FeelValues.requireType(!scope.hasError());
            return result;
        });
    }

    private Object compute(FeelScope scope) {
        return switch (node) {
            case NameRefNode name -> scope.read(name.getText());
            case QualifiedNameNode dotted when scope.isDefined(getText()) -> scope.read(getText());
            case QualifiedNameNode path ->
                follow(
                        new MeteredNode(path.getParts().getFirst()).evaluate(scope),
                        path.getParts().subList(1, path.getParts().size()),
                        scope);
            case PathExpressionNode path ->
                follow(
                        path.getExpression().evaluate(scope),
                        path.getName() instanceof QualifiedNameNode names ? names.getParts() : List.of(path.getName()),
                        scope);
            case InfixOpNode infix -> apply(infix, scope);
            case IfExpressionNode choice ->
                (Boolean.TRUE.equals(Boolean.class.cast(choice.getCondition().evaluate(scope)))
                                ? choice.getThenExpression()
                                : choice.getElseExpression())
                        .evaluate(scope);
            case FilterExpressionNode filter -> {
                Object items = filter.getExpression().evaluate(scope);
                yield items == null
                        ? null
                        : new FilterExpressionNode(constant(items), filter.getFilter(), getText()).evaluate(scope);
            }
            case QuantifiedExpressionNode quantified -> quantify(quantified, 0, scope);
            case InNode in -> matcher(in.getValue(), scope).test(in.getExprs());
            case BetweenNode between ->
                matcher(between.getValue(), scope)
                        .isBetween(
                                between.getStart().evaluate(scope),
                                true,
                                between.getEnd().evaluate(scope),
                                true);
            case FunctionInvocationNode call -> invoke(call, scope);
            default -> node.evaluate(scope);
        };
    }

    private static BaseNode constant(Object value) {
        return new TemporalConstantNode(value, null, List.of(), "");
    }

    /** The library ignores the end of a range such as {@code 1..9}, and takes a null for true in {@code every}. */
    private static Boolean quantify(QuantifiedExpressionNode quantified, int level, FeelScope scope) {
        if (level == quantified.getIterationContexts().size()) {
            return (Boolean) quantified.getExpression().evaluate(scope);
        }
        IterationContextNode loop = quantified.getIterationContexts().get(level);
        String name = loop.getName().getText();
        BaseNode each = new MeteredNode(new NameRefNode(BuiltInType.UNKNOWN, name));
        if (!(new MeteredNode(new ForExpressionNode(List.of(loop), each, loop.getText())).evaluate(scope)
                instanceof List<?> items)) {
            return null;
        }
        boolean some = quantified.getQuantifier().positiveTest();
        for (Object item : items) {
            FeelScope inner = scope.newChild();
            inner.setValue(name, item);
            if (Boolean.TRUE.equals(quantify(quantified, level + 1, inner)) == some) {
                return some;
            }
        }
        return !some;
    }

    private static UnaryTestMatcher matcher(BaseNode input, FeelScope scope) {
        return new UnaryTestMatcher(input.evaluate(scope), UnaryTestMatcher.INPUT, scope);
    }

    private static Object follow(Object start, List<? extends BaseNode> names, FeelScope scope) {
        Object value = start;
        for (BaseNode name : names) {
            Object owner = value;
            value = scope.budget.step(name.getText(), () -> FeelValues.property(owner, name.getText()));
        }
        return value;
    }

    private static Object apply(InfixOpNode infix, FeelScope scope) {
        InfixOperator operator = infix.getOperator();
        Object left = infix.getLeft().evaluate(scope);
        if (operator == InfixOperator.AND || operator == InfixOperator.OR) {
            Boolean decisive = operator == InfixOperator.OR;
            Object right = decisive.equals(left) ? left : infix.getRight().evaluate(scope);
            return decisive.equals(right)
                    ? decisive
                    : operator.evaluate(Boolean.class.cast(left), Boolean.class.cast(right), scope);
        }
        Object right = infix.getRight().evaluate(scope);
        if (operator.isBoolean()) {
            return FeelValues.holds(left, operator, right, scope);
        }
        return left == null || right == null ? null : calculate(left, operator, right, scope);
    }

    private static Object calculate(Object left, InfixOperator operator, Object right, FeelScope scope) {
        if (operator == InfixOperator.ADD
                && left instanceof LocalDate
                && right instanceof String time
                && time.startsWith("T")) {
            return left + time; // Camunda's date fields are strings, so its models append the time like this
        }
        FeelValues.requireType(left instanceof String == right instanceof String);
        if (operator == InfixOperator.DIV
                && left instanceof BigDecimal
                && right instanceof BigDecimal divisor
                && divisor.signum() == 0) {
            return null; // DMN 1.5 §10.3.2.3.1
        }
        if (operator == InfixOperator.POW && left instanceof BigDecimal base && right instanceof BigDecimal exponent) {
            double size = Math.abs(exponent.doubleValue());
            EvaluationBudget.require(size < Integer.MAX_VALUE
                    && (base.signum() == 0
                            || size * Math.abs(StrictMath.log10(base.abs().doubleValue()))
                                    <= EvaluationBudget.MAX_DIGITS));
            scope.budget.spend(exponent.scale() > 0 ? FeelFunctions.SERIES_UNITS : FeelFunctions.CALL_UNITS);
        }
        Object result = left instanceof Temporal && right instanceof Temporal && left.getClass() != right.getClass()
                ? operator.evaluate(
                        FeelValues.atZone(left, scope.zone()), FeelValues.atZone(right, scope.zone()), scope)
                : operator.evaluate(left, right, scope);
        FeelValues.requireType(result != null);
        return result;
    }

    private static Object invoke(FunctionInvocationNode call, FeelScope scope) {
        BaseNode name = unwrap(call.getName());
        Object function = name instanceof NameRefNode
                ? scope.getValue(name.getText())
                : call.getName().evaluate(scope);
        List<?> arguments = call.getParams().evaluate(scope);
        if (!(function instanceof CustomFEELFunction defined)) {
            return new FeelFunctions(scope.current()).invoke(name.getText(), arguments);
        }
        List<FEELFunction.Param> parameters = defined.getParameters().getFirst();
        List<?> values = FeelFunctions.toPositional(
                arguments, parameters.stream().map(FEELFunction.Param::getName).toList());
        FeelValues.requireType(values.size() == parameters.size()
                && IntStream.range(0, values.size())
                        .allMatch(i -> parameters.get(i).type.isAssignableValue(values.get(i))));
        return defined.invoke(defined.getEvaluationContext().current(), values.toArray())
                .getOrElse(null);
    }
}
