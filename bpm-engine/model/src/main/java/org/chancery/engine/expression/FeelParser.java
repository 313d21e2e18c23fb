package org.chancery.engine.expression;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.antlr.v4.runtime.tree.ParseTree;
import org.chancery.engine.api.EngineException;
import org.kie.dmn.feel.lang.SimpleType;
import org.kie.dmn.feel.lang.Type;
import org.kie.dmn.feel.lang.ast.ASTNode;
import org.kie.dmn.feel.lang.ast.BaseNode;
import org.kie.dmn.feel.lang.ast.CTypeNode;
import org.kie.dmn.feel.lang.ast.ContextEntryNode;
import org.kie.dmn.feel.lang.ast.DescendantExpressionNode;
import org.kie.dmn.feel.lang.ast.FilterExpressionNode;
import org.kie.dmn.feel.lang.ast.FormalParameterNode;
import org.kie.dmn.feel.lang.ast.FunctionDefNode;
import org.kie.dmn.feel.lang.ast.FunctionInvocationNode;
import org.kie.dmn.feel.lang.ast.InfixOpNode;
import org.kie.dmn.feel.lang.ast.InfixOperator;
import org.kie.dmn.feel.lang.ast.IterationContextNode;
import org.kie.dmn.feel.lang.ast.ListNode;
import org.kie.dmn.feel.lang.ast.NameDefNode;
import org.kie.dmn.feel.lang.ast.NameRefNode;
import org.kie.dmn.feel.lang.ast.NamedParameterNode;
import org.kie.dmn.feel.lang.ast.NumberNode;
import org.kie.dmn.feel.lang.ast.PathExpressionNode;
import org.kie.dmn.feel.lang.ast.QualifiedNameNode;
import org.kie.dmn.feel.lang.ast.RangeNode;
import org.kie.dmn.feel.lang.ast.SignedUnaryNode;
import org.kie.dmn.feel.lang.ast.StringNode;
import org.kie.dmn.feel.lang.ast.TypeNode;
import org.kie.dmn.feel.lang.types.BuiltInType;
import org.kie.dmn.feel.parser.feel11.ASTBuilderVisitor;
import org.kie.dmn.feel.parser.feel11.FEEL_1_1Parser;
import org.kie.dmn.feel.parser.feel11.ParserHelper;

/**
 * Parses the FEEL of one file within a budget. It refuses Java functions (DMN 1.5 §10.3.2.13.3), engine objects,
 * unsupported patterns, and functions that are unknown or cannot be replayed. Failures have the codes of
 * {@link FeelExpression}. Not thread-safe.
 */
public final class FeelParser {

    private static final int MAX_LENGTH = 1_000;
    private static final int MAX_DEPTH = 100;
    private static final long MAX_STEPS = 20_000_000;
    private static final Set<String> NON_DETERMINISTIC = Set.of("now", "today", "uuid", "random number");
    private static final Set<String> ENGINE_OBJECTS =
            Set.of("execution", "caseExecution", "externalTask", "task", "connector");

    private final Set<String> names;
    private final Function<String, Type> types;
    private final Map<String, FeelExpression> expressions = new HashMap<>();
    private final Map<String, FeelExpression> tests = new HashMap<>();
    private long steps;

    /**
     * @param names the names that the file declares
     * @param types returns the item definition with a name, or null
     */
    FeelParser(Set<String> names, Function<String, Type> types) {
        this.names = names;
        this.types = types;
    }

    public FeelExpression parseExpression(String text) {
        return expressions.computeIfAbsent(text.strip(), source -> parse(source, FEEL_1_1Parser::compilation_unit));
    }

    /** Parses an input entry or a list of allowed values. The result is for analysis only. */
    public FeelExpression parseTests(String text) {
        return tests.computeIfAbsent(text.strip(), source -> parse(source, FEEL_1_1Parser::unaryTestsRoot));
    }

    private FeelExpression parse(String text, Function<FEEL_1_1Parser, ParseTree> rule) {
        forbid(text.contains("${") || text.contains("#{"), "${"); // Operaton would compute the source with JUEL
        EvaluationBudget.require(steps <= MAX_STEPS);
        BoundedFeelGrammar grammar = new BoundedFeelGrammar(
                text,
                name -> names.contains(name)
                        || FeelFunctions.NAMES.contains(name)
                        || NON_DETERMINISTIC.contains(name)
                        || name.equals(SimpleType.DAYS_AND_TIME_DURATION));
        try {
            ParseTree tree = rule.apply(grammar);
            BaseNode syntax = new TreeBuilder(false).visit(tree);
            List<ASTNode> level = List.of(syntax);
            for (int depth = 0; !level.isEmpty(); depth++) {
                EvaluationBudget.require(depth <= MAX_DEPTH && level.size() <= MAX_LENGTH);
                level.forEach(
                        node -> validate(node, name -> names.contains(name) || grammar.localNames.contains(name)));
                level = level.stream()
                        .flatMap(node -> Stream.of(node.getChildrenNode()))
                        .toList();
            }
            EvaluationBudget.require(text.length() <= MAX_LENGTH);
            return new FeelExpression(syntax, new TreeBuilder(true).visit(tree));
        } catch (StackOverflowError lookAhead) {
            throw FeelExpression.failure(FeelExpression.TOO_COSTLY, text);
        } catch (RuntimeException e) {
            throw e instanceof EngineException ? e : FeelExpression.failure(FeelExpression.INVALID, text);
        } finally {
            steps += grammar.steps;
        }
    }

    private static void validate(ASTNode node, Predicate<String> isDefined) {
        switch (node) {
            case NumberNode number ->
                EvaluationBudget.require(Math.abs((long) number.getValue().scale()) <= EvaluationBudget.MAX_DIGITS);
            case FunctionDefNode function -> forbid(function.isExternal(), "external");
            case InfixOpNode both
            when both.getOperator() == InfixOperator.AND || both.getOperator() == InfixOperator.OR ->
                FeelValues.requireType(!(both.getLeft() instanceof RangeNode || both.getRight() instanceof RangeNode));
            case DescendantExpressionNode descendants -> forbid(true, "...");
            case QualifiedNameNode path -> {
                String head = path.getParts().getFirst().getText();
                forbid(ENGINE_OBJECTS.contains(head) && !isDefined.test(head), head);
            }
            case FunctionInvocationNode call
            when call.getName() instanceof QualifiedNameNode path ->
                forbid(!isDefined.test(path.getParts().getLast().getText()), path.getText() + "()");
            case FunctionInvocationNode call
            when call.getName() instanceof NameRefNode function -> {
                String name = function.getText();
                forbid(
                        NON_DETERMINISTIC.contains(name)
                                || !FeelFunctions.NAMES.contains(name) && !isDefined.test(name),
                        name + "()");
                List<BaseNode> arguments = call.getParams().getElements();
                if (FeelFunctions.REGEX.contains(name)
                        && arguments.size() > 1
                        && arguments.get(1) instanceof StringNode pattern) {
                    forbid(FeelFunctions.compile(pattern.getValue(), "").isEmpty(), pattern.getValue());
                }
            }
            default -> {}
        }
    }

    private static void forbid(boolean found, String part) {
        if (found) {
            throw FeelExpression.failure(FeelExpression.FORBIDDEN, part);
        }
    }

    /** Builds the library's tree, optionally with a {@link MeteredNode} around every node that has a value. */
    private final class TreeBuilder extends ASTBuilderVisitor {

        private final boolean metered;

        TreeBuilder(boolean metered) {
            super(Map.of(), null);
            this.metered = metered;
        }

        @Override
        public BaseNode visit(ParseTree tree) {
            BaseNode node = super.visit(tree);
            if (node == null) {
                return null; // a part of a name
            }
            for (BaseNode part : node instanceof QualifiedNameNode path ? path.getParts() : List.of(node)) {
                if (part instanceof NameRefNode || part instanceof NameDefNode) {
                    part.setText(BoundedFeelGrammar.normalize(part.getText()));
                }
            }
            boolean structural = node instanceof ListNode
                    ? !(tree instanceof FEEL_1_1Parser.ExpressionListContext
                            || tree instanceof FEEL_1_1Parser.PrimaryContext)
                    : tree instanceof FEEL_1_1Parser.QualifiedNameContext
                            || Stream.of(
                                            MeteredNode.class,
                                            NameDefNode.class,
                                            TypeNode.class,
                                            ContextEntryNode.class,
                                            IterationContextNode.class,
                                            FormalParameterNode.class,
                                            NamedParameterNode.class)
                                    .anyMatch(kind -> kind.isInstance(node));
            return metered && !structural ? new MeteredNode(node) : node;
        }

        /** The grammar reads {@code -a[1]} as {@code (-a)[1]}, so the sign is moved outwards. */
        @Override
        public BaseNode visitPathDescendantFilterExpression(FEEL_1_1Parser.PathDescendantFilterExpressionContext text) {
            BaseNode node = super.visitPathDescendantFilterExpression(text);
            Consumer<BaseNode> replace = node instanceof FilterExpressionNode filter
                    ? filter::setExpression
                    : node instanceof PathExpressionNode path ? path::setExpression : null;
            if (replace != null
                    && text.start.getType() == FEEL_1_1Parser.SUB
                    && MeteredNode.unwrap(node.getChildrenNode()[0]) instanceof SignedUnaryNode signed) {
                replace.accept(signed.getExpression());
                return new SignedUnaryNode(text, metered ? new MeteredNode(node) : node);
            }
            return node;
        }

        /** The library asks for the type of each entry, which takes exponential time for a long sum. */
        @Override
        public BaseNode visitContextEntry(FEEL_1_1Parser.ContextEntryContext entry) {
            return new ContextEntryNode(entry, visit(entry.key()), visit(entry.expression())) {
                @Override
                public Type getResultType() {
                    return BuiltInType.UNKNOWN;
                }
            };
        }

        @Override
        public TypeNode visitQnType(FEEL_1_1Parser.QnTypeContext name) {
            Type declared = types.apply(ParserHelper.getOriginalText(name));
            return declared == null ? super.visitQnType(name) : new CTypeNode(name, declared);
        }
    }
}
