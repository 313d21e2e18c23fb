package org.chancery.engine.gate;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.operaton.bpm.impl.juel.Builder;
import org.operaton.bpm.impl.juel.TreeBuilderException;

/**
 * Finds the variables that expressions may read. Where the syntax is ambiguous, it reports too many names rather than
 * too few, which is safe because an extra name is not a public fact.
 */
final class ExpressionVariableScanner {

    /** An identifier as defined by the engine's FEEL parser. */
    private static final Pattern WORD = Pattern.compile("\\p{javaJavaIdentifierStart}\\p{javaJavaIdentifierPart}*+");

    private static final Pattern CALLED = Pattern.compile("\\s*\\(");

    private static final Set<String> RESERVED = Set.of(
            "and",
            "or",
            "not",
            "in",
            "if",
            "then",
            "else",
            "for",
            "return",
            "some",
            "every",
            "satisfies",
            "between",
            "true",
            "false",
            "null",
            "function",
            "instance",
            "of");

    private ExpressionVariableScanner() {}

    static Set<String> scan(List<String> expressions) {
        Set<String> names = new LinkedHashSet<>();
        expressions.forEach(
                expression -> names.addAll(isJuel(expression) ? scanJuel(expression) : scanFeel(expression)));
        return names;
    }

    /** Returns whether the expression's value may be published: it reads only public facts or is a literal. */
    static boolean isPublic(String expression, Set<String> facts) {
        Set<String> names = scan(List.of(expression));
        return names.isEmpty() ? isLiteral(expression) : facts.containsAll(names);
    }

    /** FEEL that contains a JUEL delimiter is rejected at deployment; JUEL without one is plain text. */
    private static boolean isJuel(String expression) {
        return expression.contains("${") || expression.contains("#{");
    }

    private static Set<String> scanJuel(String expression) {
        Set<String> names = new LinkedHashSet<>();
        try {
            new Builder(Builder.Feature.METHOD_INVOCATIONS)
                    .build(expression)
                    .getIdentifierNodes()
                    .forEach(node -> names.add(node.getName()));
        } catch (TreeBuilderException | IllegalArgumentException e) {
            words(expression).forEach(names::add); // the engine reports the syntax error
        }
        return names;
    }

    /** Returns all identifiers except keywords and function names, plus all names in backticks. */
    private static Set<String> scanFeel(String expression) {
        Set<String> names = new LinkedHashSet<>();
        Matcher quoted = FeelTokens.TOKENS.matcher(expression);
        while (quoted.find()) {
            if (quoted.group("name") != null) {
                names.add(quoted.group("name"));
            }
        }
        String code = stripLiterals(expression);
        Matcher word = WORD.matcher(code);
        while (word.find()) {
            boolean called =
                    CALLED.matcher(code).region(word.end(), code.length()).lookingAt();
            if (!called && !RESERVED.contains(word.group())) {
                names.add(word.group());
            }
        }
        return names;
    }

    private static boolean isLiteral(String expression) {
        String code = stripLiterals(expression);
        return !isJuel(expression) && !code.isBlank() && words(code).stream().allMatch(RESERVED::contains);
    }

    private static List<String> words(String text) {
        return WORD.matcher(text).results().map(found -> found.group()).toList();
    }

    /** Removes comments and names in backticks, and empties all string literals. */
    private static String stripLiterals(String expression) {
        return FeelTokens.TOKENS.matcher(expression).replaceAll(token -> token.group("text") == null ? " " : "\"\"");
    }
}
