package org.chancery.engine.table;

import camundajar.impl.scala.Product;
import camundajar.impl.scala.collection.Iterable;
import camundajar.impl.scala.jdk.javaapi.CollectionConverters;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.camunda.feel.api.FeelEngineApi;
import org.camunda.feel.api.FeelEngineBuilder;
import org.camunda.feel.api.ParseResult;
import org.camunda.feel.syntaxtree.ArithmeticNegation;
import org.camunda.feel.syntaxtree.AtLeastOne;
import org.camunda.feel.syntaxtree.ClosedConstRangeBoundary;
import org.camunda.feel.syntaxtree.ConstBool;
import org.camunda.feel.syntaxtree.ConstDate;
import org.camunda.feel.syntaxtree.ConstList;
import org.camunda.feel.syntaxtree.ConstLocalDateTime;
import org.camunda.feel.syntaxtree.ConstNull$;
import org.camunda.feel.syntaxtree.ConstNumber;
import org.camunda.feel.syntaxtree.ConstRange;
import org.camunda.feel.syntaxtree.ConstString;
import org.camunda.feel.syntaxtree.Exp;
import org.camunda.feel.syntaxtree.InputEqualTo;
import org.camunda.feel.syntaxtree.InputGreaterOrEqual;
import org.camunda.feel.syntaxtree.InputGreaterThan;
import org.camunda.feel.syntaxtree.InputInRange;
import org.camunda.feel.syntaxtree.InputLessOrEqual;
import org.camunda.feel.syntaxtree.InputLessThan;
import org.camunda.feel.syntaxtree.Not;
import org.camunda.feel.syntaxtree.Ref;
import org.camunda.feel.syntaxtree.UnaryTestExpression;
import org.chancery.engine.gate.FeelText;
import org.chancery.engine.table.Cell.Span;

/** Parses cells with the engine's own FEEL parser, so both interpret them identically. Nothing is evaluated. */
final class CellReader {

    private static final FeelEngineApi FEEL = FeelEngineBuilder.forJava().build();

    private static final int LONGEST = 1_000;
    private static final int STEPS_A_CHARACTER = 100;
    private static final double MOST_STEPS = 20_000_000;

    /** Matches innermost brackets that definitely close; a {@code ]} may also open a range. */
    private static final Pattern INNERMOST = Pattern.compile("[(\\[][^()\\[\\]]*+(?:\\)|](?=\\s*+(?:[,)]|$)))");

    private final Effort effort;
    private final Map<String, Cell> tests = new HashMap<>();
    private final Map<String, Cell> expressions = new HashMap<>();

    CellReader(Effort effort) {
        this.effort = effort;
    }

    /** Parses an input entry or the allowed values of a column. */
    Cell tests(String text) {
        return text.equals("-")
                ? new Cell.Blank()
                : tests.computeIfAbsent(text, fresh -> read(fresh, FEEL::parseUnaryTests, CellReader::unaryTests));
    }

    /** Parses an output entry, input expression or literal expression. */
    Cell expression(String text) {
        return expressions.computeIfAbsent(text, fresh -> read(fresh, FEEL::parseExpression, CellReader::result));
    }

    private Cell read(String text, Function<String, ParseResult> parser, Function<Exp, Cell> meaning) {
        if (text.isEmpty()) {
            return new Cell.Blank();
        }
        if (text.length() > LONGEST || steps(text) > MOST_STEPS) {
            return new Cell.Unread();
        }
        effort.spend((long) steps(text));
        try {
            ParseResult parsed = parser.apply(text);
            return parsed.isSuccess() ? meaning.apply(parsed.parsedExpression().expression()) : new Cell.NoFeel();
        } catch (StackOverflowError nestedWithoutBrackets) {
            return new Cell.Unread();
        }
    }

    /** The parser backtracks several times after each opening bracket. */
    private static double steps(String text) {
        String code = FeelText.TOKENS.matcher(text).replaceAll("x");
        long open = INNERMOST
                .matcher(code)
                .replaceAll("x")
                .chars()
                .filter(c -> c == '(' || c == '[')
                .count();
        return text.length() * STEPS_A_CHARACTER * Math.pow(3, open);
    }

    private static Cell result(Exp expression) {
        return constant(expression)
                .<Cell>map(value -> new Cell.Tests(false, List.of(Span.of(value)), false))
                .orElseGet(() -> computed(expression));
    }

    private static Cell unaryTests(Exp whole) {
        Exp positive = whole instanceof Not not ? not.x() : whole;
        List<Exp> each =
                positive instanceof AtLeastOne several ? CollectionConverters.asJava(several.xs()) : List.of(positive);
        List<Span> spans = new ArrayList<>();
        boolean withNull = false;
        for (Exp test : each) {
            if (test instanceof UnaryTestExpression equal && equal.exp() instanceof ConstNull$) {
                withNull = true;
                continue;
            }
            if (test instanceof UnaryTestExpression always && always.exp().equals(new ConstBool(true))) {
                return new Cell.Misread();
            }
            for (Optional<Span> span : spans(test)) {
                if (span.isEmpty()) {
                    return computed(whole);
                }
                spans.add(span.get());
            }
        }
        return new Cell.Tests(whole instanceof Not, spans, withNull);
    }

    private static List<Optional<Span>> spans(Exp test) {
        if (test instanceof UnaryTestExpression among && among.exp() instanceof ConstList list) {
            return CollectionConverters.asJava(list.items()).stream()
                    .map(item -> constant(item).map(Span::of))
                    .toList();
        }
        return List.of(
                switch (test) {
                    case InputEqualTo equal -> constant(equal.x()).map(Span::of);
                    case UnaryTestExpression equal -> constant(equal.exp()).map(Span::of);
                    case InputLessThan less -> end(less.x()).map(end -> Span.below(end, false));
                    case InputLessOrEqual less -> end(less.x()).map(end -> Span.below(end, true));
                    case InputGreaterThan more -> end(more.x()).map(end -> Span.above(end, false));
                    case InputGreaterOrEqual more -> end(more.x()).map(end -> Span.above(end, true));
                    case InputInRange within -> range(within.range());
                    default -> Optional.empty();
                });
    }

    private static Optional<Span> range(ConstRange range) {
        Optional<Value> low = end(range.start().value());
        Optional<Value> high = end(range.end().value());
        boolean withLow = range.start() instanceof ClosedConstRangeBoundary;
        boolean withHigh = range.end() instanceof ClosedConstRangeBoundary;
        return low.isPresent() && high.isPresent()
                ? Optional.of(new Span(low, withLow, high, withHigh, false))
                : Optional.empty();
    }

    private static Optional<Value> end(Exp expression) {
        return constant(expression).filter(value -> value.kind() != Value.Kind.BOOLEAN);
    }

    private static Optional<Value> constant(Exp expression) {
        return Optional.ofNullable(
                switch (expression) {
                    case ConstNumber number -> Value.of(Value.Kind.NUMBER, decimal(number));
                    case ArithmeticNegation minus
                    when minus.x() instanceof ConstNumber number ->
                        Value.of(Value.Kind.NUMBER, decimal(number).negate());
                    case ConstString string -> Value.of(string.value());
                    case ConstBool truth -> Value.of(truth.value());
                    case ConstDate day when isOfAnEra(day.value().getYear()) -> Value.of(day.value());
                    case ConstLocalDateTime at when isOfAnEra(at.value().getYear()) -> Value.of(at.value());
                    default -> null;
                });
    }

    /** Ensures that the previous and next day can be represented. */
    private static boolean isOfAnEra(int year) {
        return year > 0 && year < 10_000;
    }

    private static BigDecimal decimal(ConstNumber number) {
        return number.value().bigDecimal();
    }

    private static Cell computed(Exp expression) {
        Set<List<String>> names = new HashSet<>();
        collect(expression, names);
        return new Cell.Computed(names);
    }

    private static void collect(Object part, Set<List<String>> names) {
        switch (part) {
            case Ref ref -> names.add(List.copyOf(CollectionConverters.asJava(ref.names())));
            case Iterable<?> several ->
                CollectionConverters.asJava(several.iterator()).forEachRemaining(one -> collect(one, names));
            case Product composed ->
                CollectionConverters.asJava(composed.productIterator()).forEachRemaining(one -> collect(one, names));
            default -> {}
        }
    }
}
