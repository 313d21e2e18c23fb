package org.chancery.engine.expression;

import java.util.List;
import java.util.function.Function;
import org.kie.dmn.feel.lang.ast.BaseNode;
import org.kie.dmn.feel.lang.ast.BooleanNode;
import org.kie.dmn.feel.lang.ast.DashNode;
import org.kie.dmn.feel.lang.ast.InfixOperator;
import org.kie.dmn.feel.lang.ast.ListNode;
import org.kie.dmn.feel.lang.ast.NullNode;
import org.kie.dmn.feel.lang.ast.RangeNode;
import org.kie.dmn.feel.lang.ast.UnaryTestListNode;
import org.kie.dmn.feel.lang.ast.UnaryTestNode;
import org.kie.dmn.feel.lang.types.BuiltInType;
import org.kie.dmn.feel.runtime.Range;
import org.kie.dmn.feel.runtime.impl.UndefinedValueComparable;

/**
 * Tests a value against a table cell or the right side of {@code in} (DMN 1.5 §10.3.2.10). A result is null if it
 * depends on the order of a null. The library would answer "no match" for a value of the wrong type.
 *
 * @param alias a name for the input besides {@code ?}
 */
record UnaryTestMatcher(Object input, String alias, FeelScope scope) {

    static final String INPUT = "?";

    boolean matchesCell(BaseNode cell) {
        return Boolean.TRUE.equals(scope.budget.step(cell.getText(), () -> test(cell)));
    }

    Boolean test(BaseNode test) {
        FeelScope inner = scope.newChild();
        inner.setValue(INPUT, input);
        inner.setValue(alias, input);
        BaseNode node = MeteredNode.unwrap(test);
        return switch (node) {
            case DashNode any -> true;
            case UnaryTestListNode tests -> {
                Boolean found = any(tests.getElements(), this::test);
                yield found == null ? null : found != tests.isNegated();
            }
            case ListNode tests when tests == test -> any(tests.getElements(), this::test);
            case UnaryTestNode comparison ->
                holds(
                        InfixOperator.determineOperator(comparison.getOperator().symbol),
                        comparison.getValue().evaluate(inner));
            case RangeNode equality
            when equality.getStart() == equality.getEnd() ->
                holds(InfixOperator.EQ, equality.getStart().evaluate(inner));
            case RangeNode range ->
                isBetween(
                        range.getStart().evaluate(inner),
                        range.getLowerBound() == RangeNode.IntervalBoundary.CLOSED,
                        range.getEnd().evaluate(inner),
                        range.getUpperBound() == RangeNode.IntervalBoundary.CLOSED);
            default -> {
                Object value = test.evaluate(inner);
                // As in Camunda, a cell may also be a condition on other variables.
                boolean condition = inner.wasRead()
                        || !(input instanceof Boolean || node instanceof BooleanNode)
                                && (node.getResultType() == BuiltInType.BOOLEAN
                                        || input != null && value instanceof Boolean);
                yield condition && (value == null || value instanceof Boolean) ? (Boolean) value : isIn(value);
            }
        };
    }

    private Boolean isIn(Object value) {
        return switch (value) {
            case Range range ->
                isBetween(
                        range.getLowEndPoint(),
                        range.getLowBoundary() == Range.RangeBoundary.CLOSED,
                        range.getHighEndPoint(),
                        range.getHighBoundary() == Range.RangeBoundary.CLOSED);
            case List<?> list when input instanceof List -> list.contains(input) || holds(InfixOperator.EQ, list);
            case List<?> list -> any(list, this::isIn);
            case null, default -> holds(InfixOperator.EQ, value);
        };
    }

    Boolean isBetween(Object low, boolean withLow, Object high, boolean withHigh) {
        Boolean above = holds(withLow ? InfixOperator.GTE : InfixOperator.GT, low);
        Boolean below = holds(withHigh ? InfixOperator.LTE : InfixOperator.LT, high);
        return above == null || below == null ? null : above && below;
    }

    private Boolean holds(InfixOperator operator, Object value) {
        return value instanceof UndefinedValueComparable
                ? Boolean.TRUE
                : FeelValues.holds(input, operator, value, scope);
    }

    /** Alternatives may have several types. It is a type error if some fail and the input fits none. */
    private <T> Boolean any(List<T> alternatives, Function<T, Boolean> test) {
        Boolean result = false;
        boolean fits = false;
        boolean misfits = false;
        for (T alternative : alternatives) {
            try {
                Boolean matches = test.apply(alternative);
                if (Boolean.TRUE.equals(matches)) {
                    return true;
                }
                result = matches == null ? null : result;
                fits |= alternative instanceof BaseNode node
                        ? !(MeteredNode.unwrap(node) instanceof NullNode)
                        : alternative != null;
            } catch (IllegalArgumentException otherType) {
                scope.budget.spend(FeelFunctions.CALL_UNITS);
                misfits = true;
            }
        }
        FeelValues.requireType(fits || !misfits);
        return result;
    }
}
