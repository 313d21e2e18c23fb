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

/**
 * The subset of FEEL whose evaluation cost is roughly linear in its size, for any model and record. It excludes loops,
 * exponentiation, regular expressions and user-defined functions. Built-in functions must be deterministic and return
 * little more than their input. Value sizes are also limited, because one decision's output can feed the next. Without
 * these limits, one expression could block a checker indefinitely.
 */
final class PlainFeel {

    /** Maximum length of an expression, in characters. */
    private static final int LONGEST = 10_000;

    /** Maximum size of an input or result, counting characters, digits, scale and entries. */
    private static final int HEAVIEST = 10_000;

    /** Maximum combined size of an expression's references, since it may concatenate or multiply them. */
    private static final int HEAVIEST_TOGETHER = 100_000;

    /** Maximum bracket depth, because the parser backtracks at each level. */
    private static final int DEEPEST = 12;

    /**
     * Maximum depth of nested operations, such as in a long sum. Stack use varies by machine, and checkers must not
     * disagree because of it.
     */
    private static final int TALLEST = 100;

    /** FEEL syntax node classes whose results are no larger than their operands. */
    private static final Set<String> PLAIN = Set.of(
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

    private PlainFeel() {}

    /** Returns whether the text is short and shallow enough to parse. */
    static boolean isShort(String text) {
        int depth = 0;
        boolean quoted = false;
        for (int i = 0; i < text.length(); i++) {
            char sign = text.charAt(i);
            if (sign == '"') {
                quoted = !quoted;
            } else if (quoted) {
                i += sign == '\\' ? 1 : 0;
            } else {
                depth += "([{".indexOf(sign) >= 0 ? 1 : ")]}".indexOf(sign) >= 0 ? -1 : 0;
                boolean comment = text.startsWith("/*", i) || text.startsWith("//", i); // may hide a quotation mark
                if (comment || depth > DEEPEST) {
                    return false;
                }
            }
        }
        return text.length() <= LONGEST;
    }

    /** Returns whether a syntax tree is within the subset. */
    static boolean is(Object tree) {
        return is(tree, 0);
    }

    private static boolean is(Object part, int depth) {
        String name = part.getClass().getName();
        boolean known = !name.startsWith(SYNTAX)
                || PLAIN.contains(name.substring(SYNTAX.length()))
                || part instanceof FunctionInvocation call && FUNCTIONS.contains(call.function())
                || part instanceof Filter filter && filter.filter() instanceof ConstNumber;
        return known
                && depth <= TALLEST
                && switch (part) {
                    case Iterable<?> several -> all(several.iterator(), depth + 1);
                    case Product composed -> all(composed.productIterator(), depth + 1);
                    default -> true;
                };
    }

    private static boolean all(Iterator<?> parts, int depth) {
        while (parts.hasNext()) {
            if (!is(parts.next(), depth)) {
                return false;
            }
        }
        return true;
    }

    /** Returns whether these values are small enough for an expression with this many references. */
    static boolean areLight(int names, Collection<?> values) {
        int heaviest = values.stream().mapToInt(PlainFeel::weight).max().orElse(0);
        return heaviest <= HEAVIEST && (long) heaviest * names <= HEAVIEST_TOGETHER;
    }

    /** Returns whether a value is small enough to use. */
    static boolean isLight(Object value) {
        return weight(value) <= HEAVIEST;
    }

    private static int weight(Object value) {
        return HEAVIEST - left(value, HEAVIEST);
    }

    /** Subtracts a value's size from the budget, stopping early once the budget is exhausted. */
    private static int left(Object value, int most) {
        return switch (value) {
            case null -> most;
            case String text -> most - text.length();
            case BigDecimal number -> (int) Math.max(-1, most - number.precision() - Math.abs((long) number.scale()));
            case Map<?, ?> context -> left(context.values(), most);
            case Collection<?> several -> {
                int left = most;
                for (Object one : several) {
                    if (left < 0) {
                        break;
                    }
                    left = left(one, left - 1);
                }
                yield left;
            }
            default -> most - 1;
        };
    }
}
