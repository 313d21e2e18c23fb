package org.chancery.engine.conformance;

import camundajar.impl.scala.Product;
import camundajar.impl.scala.collection.Iterable;
import camundajar.impl.scala.collection.Iterator;
import java.math.BigDecimal;
import java.util.Collection;
import java.util.Map;
import java.util.Set;
import org.camunda.feel.syntaxtree.ConstNumber;
import org.camunda.feel.syntaxtree.Filter;
import org.camunda.feel.syntaxtree.FunctionInvocation;
import org.camunda.feel.syntaxtree.ParsedExpression;
import org.camunda.feel.syntaxtree.PositionalFunctionParameters;

/**
 * The subset of FEEL whose evaluation cost is roughly linear in its size, for any model and record. It excludes loops,
 * exponentiation, regular expressions and user-defined functions. Built-in functions must be deterministic and return
 * little more than their input. Value sizes are also limited, because one decision's output can feed the next. Without
 * these limits, one expression could block a checker indefinitely.
 */
final class SafeFeelSubset {

    /** Maximum length of an expression, in characters. */
    private static final int MAX_LENGTH = 10_000;

    /** Maximum size of an input or result, counting characters, digits, scale and entries. */
    private static final int MAX_VALUE_SIZE = 10_000;

    /** Maximum combined size of an expression's references, since it may concatenate or multiply them. */
    private static final int MAX_TOTAL_SIZE = 100_000;

    /** Maximum bracket depth, because the parser backtracks at each level. */
    private static final int MAX_BRACKET_DEPTH = 12;

    /**
     * Maximum depth of nested operations, such as in a long sum. Stack use varies by machine, and checkers must not
     * disagree because of it.
     */
    private static final int MAX_TREE_DEPTH = 100;

    private static final int MAX_SCALE = 100;

    /** FEEL syntax node classes whose results are no larger than their operands. */
    private static final Set<String> ALLOWED_NODES = Set.of(
            "Addition",
            "ArithmeticNegation",
            "AtLeastOne",
            "ClosedConstRangeBoundary",
            "ClosedRangeBoundary",
            "Conjunction",
            "ConstBool",
            "ConstDate",
            "ConstDateTime",
            "ConstDayTimeDuration",
            "ConstInputValue$",
            "ConstList",
            "ConstLocalDateTime",
            "ConstLocalTime",
            "ConstNull$",
            "ConstNumber",
            "ConstRange",
            "ConstString",
            "ConstTime",
            "ConstYearMonthDuration",
            "Disjunction",
            "Division",
            "Equal",
            "GreaterOrEqual",
            "GreaterThan",
            "If",
            "In",
            "InputEqualTo",
            "InputGreaterOrEqual",
            "InputGreaterThan",
            "InputInRange",
            "InputLessOrEqual",
            "InputLessThan",
            "InstanceOf",
            "LessOrEqual",
            "LessThan",
            "Multiplication",
            "Not",
            "OpenConstRangeBoundary",
            "OpenRangeBoundary",
            "PathExpression",
            "PositionalFunctionParameters",
            "Ref",
            "Subtraction",
            "UnaryTestExpression");

    private static final Set<String> FUNCTIONS = Set.of(
            "not",
            "is defined",
            "contains",
            "starts with",
            "ends with",
            "string length",
            "upper case",
            "lower case",
            "list contains",
            "count",
            "min",
            "max",
            "sum",
            "all",
            "any",
            "abs",
            "floor",
            "ceiling",
            "date",
            "time",
            "date and time",
            "duration");

    private static final String SYNTAX = ParsedExpression.class.getPackageName() + ".";

    private SafeFeelSubset() {}

    /** Returns whether the text is short and shallow enough to parse. */
    static boolean isSafeToParse(String text) {
        int depth = 0;
        boolean quoted = false;
        for (int i = 0; i < text.length(); i++) {
            char character = text.charAt(i);
            if (character == '"') {
                quoted = !quoted;
            } else if (quoted) {
                i += character == '\\' ? 1 : 0;
            } else {
                depth += "([{".indexOf(character) >= 0 ? 1 : ")]}".indexOf(character) >= 0 ? -1 : 0;
                boolean comment = text.startsWith("/*", i) || text.startsWith("//", i); // may hide a quotation mark
                if (comment || depth > MAX_BRACKET_DEPTH) {
                    return false;
                }
            }
        }
        return text.length() <= MAX_LENGTH;
    }

    /** Returns whether a syntax tree is within the subset. */
    static boolean isAllowed(Object tree) {
        return isAllowed(tree, 0);
    }

    private static boolean isAllowed(Object part, int depth) {
        String name = part.getClass().getName();
        boolean known = !name.startsWith(SYNTAX)
                || ALLOWED_NODES.contains(name.substring(SYNTAX.length()))
                || part instanceof FunctionInvocation call
                        && FUNCTIONS.contains(call.function())
                        && !mayHaveLargeScale(call)
                || part instanceof Filter filter && filter.filter() instanceof ConstNumber;
        return known
                && depth <= MAX_TREE_DEPTH
                && switch (part) {
                    case Iterable<?> items -> allAllowed(items.iterator(), depth + 1);
                    case Product composed -> allAllowed(composed.productIterator(), depth + 1);
                    default -> true;
                };
    }

    /** Rounding to a scale of n computes a number with n digits. */
    private static boolean mayHaveLargeScale(FunctionInvocation call) {
        return Set.of("floor", "ceiling").contains(call.function())
                && call.params() instanceof PositionalFunctionParameters arguments
                && arguments.params().size() > 1
                && !(arguments.params().last() instanceof ConstNumber scale
                        && Math.abs(scale.value().toDouble()) <= MAX_SCALE);
    }

    private static boolean allAllowed(Iterator<?> parts, int depth) {
        while (parts.hasNext()) {
            if (!isAllowed(parts.next(), depth)) {
                return false;
            }
        }
        return true;
    }

    /** Returns whether these values are small enough for an expression with this many references. */
    static boolean areWithinSizeLimit(int references, Collection<?> values) {
        int largest = values.stream().mapToInt(SafeFeelSubset::sizeOf).max().orElse(0);
        return largest <= MAX_VALUE_SIZE && (long) largest * references <= MAX_TOTAL_SIZE;
    }

    /** Returns whether a value is small enough to use. */
    static boolean isWithinSizeLimit(Object value) {
        return sizeOf(value) <= MAX_VALUE_SIZE;
    }

    private static int sizeOf(Object value) {
        return MAX_VALUE_SIZE - remainingBudget(value, MAX_VALUE_SIZE);
    }

    /** Subtracts a value's size from the budget, stopping early once the budget is exhausted. */
    private static int remainingBudget(Object value, int budget) {
        return switch (value) {
            case null -> budget;
            case String text -> budget - text.length();
            case BigDecimal number -> (int) Math.max(-1, budget - number.precision() - Math.abs((long) number.scale()));
            case Map<?, ?> context -> remainingBudget(context.values(), budget);
            case Collection<?> items -> {
                int remaining = budget;
                for (Object item : items) {
                    if (remaining < 0) {
                        break;
                    }
                    remaining = remainingBudget(item, remaining - 1);
                }
                yield remaining;
            }
            default -> budget - 1;
        };
    }
}
