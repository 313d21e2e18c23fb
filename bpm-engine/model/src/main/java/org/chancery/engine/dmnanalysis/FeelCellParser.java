package org.chancery.engine.dmnanalysis;

import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.dmnanalysis.ParsedCell.Interval;
import org.chancery.engine.expression.FeelExpression;
import org.chancery.engine.expression.FeelParser;
import org.kie.dmn.feel.lang.ast.ASTNode;
import org.kie.dmn.feel.lang.ast.AtLiteralNode;
import org.kie.dmn.feel.lang.ast.BaseNode;
import org.kie.dmn.feel.lang.ast.BooleanNode;
import org.kie.dmn.feel.lang.ast.FunctionInvocationNode;
import org.kie.dmn.feel.lang.ast.ListNode;
import org.kie.dmn.feel.lang.ast.NameRefNode;
import org.kie.dmn.feel.lang.ast.NullNode;
import org.kie.dmn.feel.lang.ast.NumberNode;
import org.kie.dmn.feel.lang.ast.PathExpressionNode;
import org.kie.dmn.feel.lang.ast.QualifiedNameNode;
import org.kie.dmn.feel.lang.ast.RangeNode;
import org.kie.dmn.feel.lang.ast.SignedUnaryNode;
import org.kie.dmn.feel.lang.ast.StringNode;
import org.kie.dmn.feel.lang.ast.UnaryTestListNode;
import org.kie.dmn.feel.lang.ast.UndefinedValueNode;

/** Parses the cells of one file with the engine's own FEEL parser. Nothing is evaluated. */
final class FeelCellParser {

    private final FeelParser parser;
    private final Map<String, ParsedCell> tests = new HashMap<>();
    private final Map<String, ParsedCell> expressions = new HashMap<>();

    FeelCellParser(FeelParser parser) {
        this.parser = parser;
    }

    /** Parses an input entry or the allowed values of a column. */
    ParsedCell parseTests(String text) {
        return text.equals("-")
                ? new ParsedCell.Blank()
                : tests.computeIfAbsent(
                        text,
                        source -> parse(
                                source,
                                () -> toUnaryTests((UnaryTestListNode)
                                        parser.parseTests(source).syntax())));
    }

    /** Parses an output entry, input expression or literal expression. */
    ParsedCell parseExpression(String text) {
        return expressions.computeIfAbsent(
                text,
                source -> parse(
                        source, () -> toOutput(parser.parseExpression(source).syntax())));
    }

    private static ParsedCell parse(String text, Supplier<ParsedCell> parser) {
        try {
            return text.isEmpty() ? new ParsedCell.Blank() : parser.get();
        } catch (EngineException e) {
            return e.code().equals(FeelExpression.INVALID) ? new ParsedCell.Invalid() : new ParsedCell.TooComplex();
        }
    }

    private static ParsedCell toOutput(BaseNode expression) {
        return constant(expression)
                .<ParsedCell>map(value -> new ParsedCell.UnaryTests(false, List.of(Interval.of(value)), false))
                .orElseGet(() -> computed(expression));
    }

    private static ParsedCell toUnaryTests(UnaryTestListNode whole) {
        List<BaseNode> each = whole.getElements().stream()
                .flatMap(test -> test instanceof ListNode list ? list.getElements().stream() : Stream.of(test))
                .toList();
        List<Optional<Interval>> intervals = each.stream()
                .filter(test -> !(test instanceof NullNode))
                .map(FeelCellParser::toInterval)
                .toList();
        return intervals.contains(Optional.<Interval>empty())
                ? computed(whole)
                : new ParsedCell.UnaryTests(
                        whole.isNegated(),
                        intervals.stream().map(Optional::get).toList(),
                        intervals.size() < each.size());
    }

    private static Optional<Interval> toInterval(BaseNode test) {
        if (!(test instanceof RangeNode range)) {
            return constant(test).map(Interval::of);
        }
        if (range.getStart() == range.getEnd()) { // written as "= x"
            return constant(range.getStart()).map(Interval::of);
        }
        return Stream.of(range.getStart(), range.getEnd())
                        .allMatch(end -> end instanceof UndefinedValueNode
                                || !(end instanceof BooleanNode)
                                        && constant(end).isPresent())
                ? Optional.of(new Interval(
                        constant(range.getStart()),
                        range.getLowerBound() == RangeNode.IntervalBoundary.CLOSED,
                        constant(range.getEnd()),
                        range.getUpperBound() == RangeNode.IntervalBoundary.CLOSED,
                        false))
                : Optional.empty();
    }

    private static Optional<FeelConstant> constant(BaseNode expression) {
        return Optional.ofNullable(
                switch (expression) {
                    case NumberNode number -> FeelConstant.of(FeelConstant.Kind.NUMBER, number.getValue());
                    case SignedUnaryNode signed
                    when signed.getSign() == SignedUnaryNode.Sign.NEGATIVE
                            && signed.getExpression() instanceof NumberNode number ->
                        FeelConstant.of(
                                FeelConstant.Kind.NUMBER, number.getValue().negate());
                    case StringNode string -> FeelConstant.of(string.getValue());
                    case BooleanNode truth -> FeelConstant.of(truth.getValue());
                    case AtLiteralNode literal ->
                        temporal(
                                literal.getStringLiteral().getValue(),
                                literal.getText().contains("T"));
                    case FunctionInvocationNode call
                    when call.getName().getText().matches("date( and time)?")
                            && call.getParams().getElements().size() == 1
                            && call.getParams().getElements().getFirst() instanceof StringNode text ->
                        temporal(text.getValue(), call.getName().getText().endsWith("time"));
                    default -> null;
                });
    }

    /** A year of four digits ensures that the previous and next day can be represented. */
    private static FeelConstant temporal(String text, boolean withTime) {
        try {
            return !text.matches("\\d{4}-.*")
                    ? null
                    : withTime ? FeelConstant.of(LocalDateTime.parse(text)) : FeelConstant.of(LocalDate.parse(text));
        } catch (DateTimeException otherForm) {
            return null;
        }
    }

    private static ParsedCell computed(BaseNode expression) {
        return new ParsedCell.Computed(paths(expression).collect(Collectors.toSet()));
    }

    private static Stream<List<String>> paths(ASTNode node) {
        return switch (node) {
            case NameRefNode name -> Stream.of(List.of(name.getText()));
            case QualifiedNameNode path -> Stream.of(List.of(path.getPartsAsStringArray()));
            case PathExpressionNode path -> paths(path.getExpression());
            case FunctionInvocationNode call -> paths(call.getParams());
            default -> Stream.of(node.getChildrenNode()).flatMap(FeelCellParser::paths);
        };
    }
}
