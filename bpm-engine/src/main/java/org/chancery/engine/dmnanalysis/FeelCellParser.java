package org.chancery.engine.dmnanalysis;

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
import org.chancery.engine.conformance.BoundedFeelParser;
import org.chancery.engine.dmnanalysis.ParsedCell.Interval;
import org.chancery.engine.gate.FeelTokens;

/** Parses cells with the engine's own FEEL parser, so both interpret them identically. Nothing is evaluated. */
final class FeelCellParser {

    private static final int MAX_LENGTH = 1_000;
    private static final int STEPS_PER_CHARACTER = 100;
    private static final double MAX_STEPS = 20_000_000;

    /** Matches innermost brackets that definitely close; a {@code ]} may also open a range. */
    private static final Pattern INNERMOST = Pattern.compile("[(\\[][^()\\[\\]]*+(?:\\)|](?=\\s*+(?:[,)]|$)))");

    private final DmnAnalysisBudget budget;
    private final Map<String, ParsedCell> tests = new HashMap<>();
    private final Map<String, ParsedCell> expressions = new HashMap<>();

    FeelCellParser(DmnAnalysisBudget budget) {
        this.budget = budget;
    }

    /** Parses an input entry or the allowed values of a column. */
    ParsedCell parseTests(String text) {
        return text.equals("-")
                ? new ParsedCell.Blank()
                : tests.computeIfAbsent(
                        text, source -> parse(source, BoundedFeelParser.UNARY_TESTS, FeelCellParser::toUnaryTests));
    }

    /** Parses an output entry, input expression or literal expression. */
    ParsedCell parseExpression(String text) {
        return expressions.computeIfAbsent(
                text, source -> parse(source, BoundedFeelParser.EXPRESSION, FeelCellParser::toOutput));
    }

    private ParsedCell parse(String text, BoundedFeelParser parser, Function<Exp, ParsedCell> converter) {
        if (text.isEmpty()) {
            return new ParsedCell.Blank();
        }
        if (text.length() > MAX_LENGTH || estimateCost(text) > MAX_STEPS) {
            return new ParsedCell.TooComplex();
        }
        budget.spend((long) estimateCost(text));
        try {
            return parser.parse(text).map(tree -> converter.apply(tree.root())).orElseGet(ParsedCell.Invalid::new);
        } catch (BoundedFeelParser.TooComplexException | StackOverflowError nestedWithoutBrackets) {
            return new ParsedCell.TooComplex();
        }
    }

    /** The parser backtracks several times after each opening bracket. */
    private static double estimateCost(String text) {
        String code = FeelTokens.TOKENS.matcher(text).replaceAll("x");
        long open = INNERMOST
                .matcher(code)
                .replaceAll("x")
                .chars()
                .filter(c -> c == '(' || c == '[')
                .count();
        return text.length() * STEPS_PER_CHARACTER * Math.pow(3, open);
    }

    private static ParsedCell toOutput(Exp expression) {
        return constant(expression)
                .<ParsedCell>map(value -> new ParsedCell.UnaryTests(false, List.of(Interval.of(value)), false))
                .orElseGet(() -> computed(expression));
    }

    private static ParsedCell toUnaryTests(Exp whole) {
        Exp positive = whole instanceof Not not ? not.x() : whole;
        List<Exp> each =
                positive instanceof AtLeastOne several ? CollectionConverters.asJava(several.xs()) : List.of(positive);
        List<Interval> intervals = new ArrayList<>();
        boolean withNull = false;
        for (Exp test : each) {
            if (test instanceof UnaryTestExpression equal && equal.exp() instanceof ConstNull$) {
                withNull = true;
                continue;
            }
            if (test instanceof UnaryTestExpression always && always.exp().equals(new ConstBool(true))) {
                return new ParsedCell.AlwaysTrue();
            }
            for (Optional<Interval> interval : toIntervals(test)) {
                if (interval.isEmpty()) {
                    return computed(whole);
                }
                intervals.add(interval.get());
            }
        }
        return new ParsedCell.UnaryTests(whole instanceof Not, intervals, withNull);
    }

    private static List<Optional<Interval>> toIntervals(Exp test) {
        if (test instanceof UnaryTestExpression among && among.exp() instanceof ConstList list) {
            return CollectionConverters.asJava(list.items()).stream()
                    .map(item -> constant(item).map(Interval::of))
                    .toList();
        }
        return List.of(
                switch (test) {
                    case InputEqualTo equal -> constant(equal.x()).map(Interval::of);
                    case UnaryTestExpression equal -> constant(equal.exp()).map(Interval::of);
                    case InputLessThan less -> bound(less.x()).map(end -> Interval.below(end, false));
                    case InputLessOrEqual less -> bound(less.x()).map(end -> Interval.below(end, true));
                    case InputGreaterThan more -> bound(more.x()).map(end -> Interval.above(end, false));
                    case InputGreaterOrEqual more -> bound(more.x()).map(end -> Interval.above(end, true));
                    case InputInRange within -> range(within.range());
                    default -> Optional.empty();
                });
    }

    private static Optional<Interval> range(ConstRange range) {
        Optional<FeelConstant> low = bound(range.start().value());
        Optional<FeelConstant> high = bound(range.end().value());
        boolean withLow = range.start() instanceof ClosedConstRangeBoundary;
        boolean withHigh = range.end() instanceof ClosedConstRangeBoundary;
        return low.isPresent() && high.isPresent()
                ? Optional.of(new Interval(low, withLow, high, withHigh, false))
                : Optional.empty();
    }

    private static Optional<FeelConstant> bound(Exp expression) {
        return constant(expression).filter(value -> value.kind() != FeelConstant.Kind.BOOLEAN);
    }

    private static Optional<FeelConstant> constant(Exp expression) {
        return Optional.ofNullable(
                switch (expression) {
                    case ConstNumber number -> FeelConstant.of(FeelConstant.Kind.NUMBER, decimal(number));
                    case ArithmeticNegation minus
                    when minus.x() instanceof ConstNumber number ->
                        FeelConstant.of(
                                FeelConstant.Kind.NUMBER, decimal(number).negate());
                    case ConstString string -> FeelConstant.of(string.value());
                    case ConstBool truth -> FeelConstant.of(truth.value());
                    case ConstDate day when isSupportedYear(day.value().getYear()) -> FeelConstant.of(day.value());
                    case ConstLocalDateTime at
                    when isSupportedYear(at.value().getYear()) -> FeelConstant.of(at.value());
                    default -> null;
                });
    }

    /** Ensures that the previous and next day can be represented. */
    private static boolean isSupportedYear(int year) {
        return year > 0 && year < 10_000;
    }

    private static BigDecimal decimal(ConstNumber number) {
        return number.value().bigDecimal();
    }

    private static ParsedCell computed(Exp expression) {
        Set<List<String>> names = new HashSet<>();
        collectNames(expression, names);
        return new ParsedCell.Computed(names);
    }

    private static void collectNames(Object part, Set<List<String>> names) {
        switch (part) {
            case Ref ref -> names.add(List.copyOf(CollectionConverters.asJava(ref.names())));
            case Iterable<?> several ->
                CollectionConverters.asJava(several.iterator()).forEachRemaining(one -> collectNames(one, names));
            case Product composed ->
                CollectionConverters.asJava(composed.productIterator())
                        .forEachRemaining(one -> collectNames(one, names));
            default -> {}
        }
    }
}
