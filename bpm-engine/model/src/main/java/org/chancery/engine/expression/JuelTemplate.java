package org.chancery.engine.expression;

import java.math.BigDecimal;
import java.math.MathContext;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.OffsetTime;
import java.time.Period;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.value.CaseValues;
import org.chancery.engine.api.value.ValueKind;
import org.operaton.bpm.impl.juel.AstBinary;
import org.operaton.bpm.impl.juel.AstBoolean;
import org.operaton.bpm.impl.juel.AstChoice;
import org.operaton.bpm.impl.juel.AstComposite;
import org.operaton.bpm.impl.juel.AstEval;
import org.operaton.bpm.impl.juel.AstIdentifier;
import org.operaton.bpm.impl.juel.AstNested;
import org.operaton.bpm.impl.juel.AstNode;
import org.operaton.bpm.impl.juel.AstNull;
import org.operaton.bpm.impl.juel.AstNumber;
import org.operaton.bpm.impl.juel.AstString;
import org.operaton.bpm.impl.juel.AstText;
import org.operaton.bpm.impl.juel.AstUnary;
import org.operaton.bpm.impl.juel.Builder;
import org.operaton.bpm.impl.juel.Node;
import org.operaton.bpm.impl.juel.Parser;
import org.operaton.bpm.impl.juel.TreeBuilderException;

/**
 * A text with JUEL expressions (Jakarta Expression Language 5.0 §1), limited to variables, literals and operators.
 * Unlike the standard, arithmetic is decimal, and times and durations compare by value. Immutable.
 */
public final class JuelTemplate {

    /** Limits on length and nesting, which prevent a stack overflow in the parser. */
    public static final int MAX_LENGTH = 1_000;

    public static final int MAX_DEPTH = 30;

    private static final Pattern CODE = Pattern.compile("[$#]\\{");

    /** Names that Camunda resolves to its own objects. */
    private static final Set<String> ENGINE_OBJECTS =
            Set.of("execution", "task", "caseExecution", "externalTask", "authenticatedUserId");

    private static final Set<Class<?>> ALLOWED_NODES = Set.of(
            AstEval.class,
            AstComposite.class,
            AstText.class,
            AstNested.class,
            AstBinary.class,
            AstUnary.class,
            AstChoice.class,
            AstNumber.class,
            AstString.class,
            AstBoolean.class,
            AstNull.class);

    private static final Builder PARSER = new Builder(Builder.Feature.METHOD_INVOCATIONS) {
        @Override
        protected Parser createParser(String text) {
            return new Parser(this, text) {
                @Override
                protected Number parseInteger(String digits) {
                    return new BigDecimal(digits);
                }

                @Override
                protected Number parseFloat(String digits) {
                    return new BigDecimal(digits);
                }
            };
        }
    };

    final Node root;
    private final Set<String> names = new TreeSet<>();

    private JuelTemplate(Node root) {
        this.root = root;
        collectNames(root);
    }

    /** @throws IllegalArgumentException if the text is malformed or not allowed; the message names the part */
    public static JuelTemplate parse(String text) {
        if (isTooLong(text)) {
            throw new IllegalArgumentException(text.substring(0, MAX_DEPTH) + "…");
        }
        try {
            return new JuelTemplate(
                    CODE.matcher(text).find() ? PARSER.build(text).getRoot() : new AstText(text));
        } catch (TreeBuilderException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
    }

    /** Returns the part of a text that is malformed or not allowed, if any. */
    public static Optional<String> findForbidden(String text) {
        try {
            parse(text);
            return Optional.empty();
        } catch (IllegalArgumentException e) {
            return Optional.of(String.valueOf(e.getMessage()));
        }
    }

    /** Returns whether the expressions in the text exceed the length or nesting limit. */
    public static boolean isTooLong(String text) {
        Matcher code = CODE.matcher(text);
        return code.find()
                && (isTooDeep(text, code.start())
                        || Math.max(code.end(), text.lastIndexOf('}')) - code.start() > MAX_LENGTH);
    }

    /** Returns whether bracket nesting exceeds the limit. */
    public static boolean isTooDeep(String text, int from) {
        int depth = 0;
        for (int i = from; i < text.length() && depth <= MAX_DEPTH; i++) {
            depth += "([{".indexOf(text.charAt(i)) >= 0 ? 1 : ")]}".indexOf(text.charAt(i)) >= 0 && depth > 0 ? -1 : 0;
        }
        return depth > MAX_DEPTH;
    }

    private void collectNames(Node node) {
        if (node instanceof AstIdentifier variable && !ENGINE_OBJECTS.contains(variable.getName())) {
            names.add(variable.getName());
        } else if (!ALLOWED_NODES.contains(node.getClass())) {
            throw new IllegalArgumentException(node.toString());
        }
        IntStream.range(0, node.getCardinality()).mapToObj(node::getChild).forEach(this::collectNames);
    }

    public Set<String> variableNames() {
        return Collections.unmodifiableSet(names);
    }

    /** Returns whether the text contains no expression. */
    public boolean isLiteral() {
        return root instanceof AstText;
    }

    /**
     * @param zone the zone of times that have no offset
     * @return a normalised value
     * @throws IllegalArgumentException if an operand has the wrong type, or a divisor is zero
     */
    public Object evaluate(Function<String, Object> variables, ZoneId zone) {
        try {
            return evaluate(root, variables, zone);
        } catch (EngineException.InvalidInput | ArithmeticException | DateTimeException e) {
            throw wrongType();
        }
    }

    private static Object evaluate(Node node, Function<String, Object> variables, ZoneId zone) {
        IntFunction<Object> child = index -> evaluate(node.getChild(index), variables, zone);
        return CaseValues.normalize(
                switch (node) {
                    case AstIdentifier variable -> variables.apply(variable.getName());
                    case AstComposite parts ->
                        IntStream.range(0, parts.getCardinality())
                                .mapToObj(child)
                                .map(CaseValues::toText)
                                .collect(Collectors.joining());
                    case AstChoice choice -> child.apply(toBoolean(child.apply(0)) ? 1 : 2);
                    case AstUnary unary ->
                        switch (unary.getOperator().toString()) {
                            case "!" -> !toBoolean(child.apply(0));
                            case "-" -> toNumber(child.apply(0)).negate();
                            default ->
                                Arrays.asList(null, "", List.of(), Map.of()).contains(child.apply(0));
                        };
                    case AstBinary binary ->
                        switch (binary.getOperator().toString()) {
                            case "&&" -> toBoolean(child.apply(0)) && toBoolean(child.apply(1));
                            case "||" -> toBoolean(child.apply(0)) || toBoolean(child.apply(1));
                            default -> apply(binary.getOperator().toString(), child.apply(0), child.apply(1), zone);
                        };
                    default -> node.getCardinality() == 1 ? child.apply(0) : ((AstNode) node).eval(null, null);
                });
    }

    private static Object apply(String operator, Object left, Object right, ZoneId zone) {
        return switch (operator) {
            case "+" -> toNumber(left).add(toNumber(right));
            case "-" -> toNumber(left).subtract(toNumber(right));
            case "*" -> toNumber(left).multiply(toNumber(right));
            case "/" -> toNumber(left).divide(toNumber(right), MathContext.DECIMAL128);
            case "%" -> toNumber(left).remainder(toNumber(right));
            default -> compare(operator, toComparable(left, right, zone), toComparable(right, left, zone));
        };
    }

    @SuppressWarnings("unchecked") // both have the same class
    private static boolean compare(String operator, Object left, Object right) {
        if (left != null && right != null && !ValueKind.of(left).equals(ValueKind.of(right))) {
            throw wrongType();
        }
        if (operator.equals("==") || operator.equals("!=")) {
            return Objects.equals(left, right) == operator.equals("==");
        }
        if (left == null || right == null) {
            return left == right && operator.endsWith("=");
        }
        if (!(left instanceof Comparable) || left.getClass() != right.getClass()) {
            throw wrongType();
        }
        int order = ((Comparable<Object>) left).compareTo(right);
        return order == 0 ? operator.endsWith("=") : operator.startsWith(order < 0 ? "<" : ">");
    }

    /** Reads a string as the other operand's type, and converts times so that their natural order is chronological. */
    private static Object toComparable(Object value, Object other, ZoneId zone) {
        ValueKind otherKind = ValueKind.of(other).orElseThrow();
        return switch (value) {
            case String text
            when other != null && otherKind != ValueKind.STRING ->
                text.isEmpty() ? null : toComparable(CaseValues.parse(otherKind, text), null, zone);
            case LocalDate date -> date.atStartOfDay(zone).toInstant();
            case LocalDateTime time -> time.atZone(zone).toInstant();
            case OffsetDateTime time -> time.toInstant();
            case OffsetTime time -> time.withOffsetSameInstant(ZoneOffset.UTC);
            case Period period -> period.toTotalMonths();
            case null, default -> value;
        };
    }

    private static BigDecimal toNumber(Object value) {
        return value == null || value.equals("")
                ? BigDecimal.ZERO
                : (BigDecimal) CaseValues.parse(ValueKind.NUMBER, value.toString());
    }

    private static boolean toBoolean(Object value) {
        return switch (value) {
            case null -> false;
            case Boolean flag -> flag;
            case String text -> Boolean.parseBoolean(text);
            default -> throw wrongType();
        };
    }

    private static IllegalArgumentException wrongType() {
        return new IllegalArgumentException("an operand does not fit its operator");
    }
}
