package org.chancery.engine.model;

import static camundajar.impl.scala.jdk.javaapi.CollectionConverters.asJava;

import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import org.camunda.feel.syntaxtree.ConstContext;
import org.camunda.feel.syntaxtree.ConstString;
import org.camunda.feel.syntaxtree.Exp;
import org.camunda.feel.syntaxtree.FunctionInvocation;
import org.camunda.feel.syntaxtree.JavaFunctionInvocation;
import org.camunda.feel.syntaxtree.PositionalFunctionParameters;
import org.camunda.feel.syntaxtree.QualifiedFunctionInvocation;
import org.camunda.feel.syntaxtree.Ref;
import org.chancery.engine.conformance.BoundedFeelParser;
import org.chancery.engine.conformance.BoundedFeelParser.SyntaxTree;
import org.chancery.engine.expression.JuelTemplate;

/**
 * Restricts the syntax tree of FEEL (DMN 1.3 §10), at deployment and before evaluation. It forbids Java functions
 * (§10.3.2.13.3), engine objects, unsupported patterns, and functions that are unknown or cannot be replayed.
 */
final class FeelValidator {

    private static final Set<String> NON_DETERMINISTIC = Set.of("now", "today", "uuid", "random number");
    private static final Set<String> ENGINE_OBJECTS =
            Set.of("execution", "caseExecution", "externalTask", "task", "connector");

    private FeelValidator() {}

    /** Returns whether the text exceeds the length or nesting limit. Long operator chains use stack, as brackets do. */
    static boolean isTooLong(String text) {
        return text.length() > JuelTemplate.MAX_LENGTH || JuelTemplate.isTooDeep(text, 0);
    }

    /**
     * @return the forbidden part; empty if there is none, or if the text is not FEEL and so can never be evaluated
     * @throws BoundedFeelParser.TooComplexException if the text is too costly to parse
     */
    static Optional<String> findForbidden(String text, BoundedFeelParser parser) {
        if (text.contains("${") || text.contains("#{")) {
            return Optional.of("${"); // the engine would compute the source from an expression
        }
        return parser.parse(text).flatMap(FeelValidator::findForbidden);
    }

    static Optional<String> findForbidden(SyntaxTree tree) {
        Set<String> defined = new HashSet<>();
        for (Exp node : tree.nodes()) {
            if (node instanceof ConstContext context) {
                asJava(context.entries()).forEach(entry -> defined.add(entry._1()));
            }
        }
        return tree.nodes().stream()
                .flatMap(node -> findForbidden(node, defined).stream())
                .findFirst();
    }

    private static Optional<String> findForbidden(Exp node, Set<String> defined) {
        return switch (node) {
            case JavaFunctionInvocation java -> Optional.of("external");
            case Ref ref
            when ref.names().size() > 1 -> Optional.of(ref.names().head()).filter(ENGINE_OBJECTS::contains);
            case QualifiedFunctionInvocation call
            when !defined.contains(call.function()) -> Optional.of(call.function() + "()");
            case FunctionInvocation call
            when !isAvailable(call.function(), defined) -> Optional.of(call.function() + "()");
            case FunctionInvocation call
            when BoundedFeelFunctions.REGEX.contains(call.function())
                    && call.params() instanceof PositionalFunctionParameters arguments
                    && arguments.params().size() > 1
                    && arguments.params().apply(1) instanceof ConstString pattern ->
                Optional.of(pattern.value())
                        .filter(text -> BoundedFeelFunctions.compile(text, "").isEmpty());
            default -> Optional.empty();
        };
    }

    private static boolean isAvailable(String function, Set<String> defined) {
        return !NON_DETERMINISTIC.contains(function)
                && (defined.contains(function) || BoundedFeelFunctions.exists(function));
    }
}
