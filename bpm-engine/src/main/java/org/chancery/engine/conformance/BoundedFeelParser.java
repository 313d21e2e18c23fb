package org.chancery.engine.conformance;

import static camundajar.impl.scala.jdk.javaapi.CollectionConverters.asJava;

import camundajar.impl.fastparse.IndexedParserInput;
import camundajar.impl.fastparse.Parsed;
import camundajar.impl.fastparse.ParsingRun;
import camundajar.impl.scala.Product;
import camundajar.impl.scala.collection.Iterable;
import java.lang.reflect.Method;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import org.camunda.feel.impl.parser.FeelParser$;
import org.camunda.feel.syntaxtree.Exp;

/**
 * Runs the FEEL library's grammar with a limit on the characters that it reads. It backtracks, so a short text could
 * otherwise take years. Counting reads instead of time gives every node the same result. Thread-safe.
 */
public enum BoundedFeelParser {
    EXPRESSION("fullExpression"),
    UNARY_TESTS("fullUnaryExpression");

    private static final int MAX_READS = 1_000_000;

    /** {@code between} repeats its operand, so a tree can be exponentially larger than its text. */
    private static final int MAX_NODES = 10_000;

    private final Method grammar;

    /** Thrown if a text is too costly to parse. */
    public static final class TooComplexException extends RuntimeException {}

    /** @param nodes the root and every expression below it */
    public record SyntaxTree(Exp root, List<Exp> nodes) {}

    /** The library's public methods accept only a string, whose reads cannot be counted. */
    BoundedFeelParser(String rule) {
        try {
            grammar = FeelParser$.class.getDeclaredMethod(rule, ParsingRun.class);
            grammar.setAccessible(true);
        } catch (NoSuchMethodException e) {
            throw new IllegalStateException("the FEEL library has no grammar rule " + rule, e);
        }
    }

    /**
     * @return empty if the text is not valid FEEL
     * @throws TooComplexException if it exceeds a limit
     */
    public Optional<SyntaxTree> parse(String text) {
        IndexedParserInput input = new IndexedParserInput(text) {
            private int reads;

            @Override
            public boolean isReachable(int index) {
                if (++reads > MAX_READS) {
                    throw new TooComplexException();
                }
                return super.isReachable(index);
            }
        };
        Parsed<Exp> parsed = Parsed.fromParsingRun(camundajar.impl.fastparse.package$.MODULE$.parseInputRaw(
                input, this::applyGrammar, false, 0, -1, null, false));
        return parsed.isSuccess() ? Optional.of(toTree(parsed.get().value())) : Optional.empty();
    }

    @SuppressWarnings("unchecked") // safe: both rules return an expression
    private ParsingRun<Exp> applyGrammar(ParsingRun<Object> run) {
        try {
            return (ParsingRun<Exp>) grammar.invoke(FeelParser$.MODULE$, run);
        } catch (ReflectiveOperationException e) {
            boolean exhausted =
                    e.getCause() instanceof TooComplexException || e.getCause() instanceof StackOverflowError;
            throw exhausted ? new TooComplexException() : new IllegalStateException(e);
        }
    }

    private static SyntaxTree toTree(Exp root) {
        List<Exp> nodes = new ArrayList<>();
        Deque<Object> pending = new ArrayDeque<>(List.of(root));
        while (!pending.isEmpty()) {
            Object part = pending.pop();
            if (part instanceof Exp node) {
                nodes.add(node);
            }
            if (nodes.size() > MAX_NODES) {
                throw new TooComplexException();
            }
            switch (part) {
                case Iterable<?> items -> asJava(items).forEach(pending::push);
                case Product composed -> asJava(composed.productIterator()).forEachRemaining(pending::push);
                default -> {}
            }
        }
        return new SyntaxTree(root, List.copyOf(nodes));
    }
}
