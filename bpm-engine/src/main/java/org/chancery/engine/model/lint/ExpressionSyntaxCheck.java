package org.chancery.engine.model.lint;

import org.camunda.feel.api.FeelEngineApi;
import org.camunda.feel.api.FeelEngineBuilder;
import org.w3c.dom.Element;

/** Checks the syntax of expressions (§8.4.6). The engine would fail only when the first case evaluates them. */
final class ExpressionSyntaxCheck {

    /** The FEEL parser backtracks over brackets, which takes time exponential in their depth. */
    private static final int MAX_BRACKETS = 4;

    private static final int MAX_LENGTH = 1_000;

    /** Loaded lazily, because it takes a second. */
    private static final class Parser {
        static final FeelEngineApi FEEL = FeelEngineBuilder.forJava().build();
    }

    private ExpressionSyntaxCheck() {}

    /**
     * Checks the condition of a flow or conditional event. Languages other than JUEL and FEEL are rejected elsewhere.
     */
    static void checkCondition(Element condition, LintReport report) {
        String text = condition.getTextContent().strip();
        String language = condition.getAttribute("language");
        if (text.isEmpty()) {
            report.add(condition, "unrunnable.empty-condition");
        } else if (language.isEmpty() && !isSingleExpression(text)) {
            report.add(condition, "unrunnable.condition-text", text);
        } else if (language.equals("feel") && isInvalidFeel(text)) {
            report.add(condition, "unrunnable.feel", text);
        }
    }

    /** Any text around or between {@code ${…}} makes the result a string. */
    static boolean isSingleExpression(String text) {
        return (text.startsWith("${") || text.startsWith("#{"))
                && text.endsWith("}")
                && !containsExpression(text.substring(2));
    }

    static boolean containsExpression(String text) {
        return text.contains("${") || text.contains("#{");
    }

    private static boolean isInvalidFeel(String text) {
        if (text.length() > MAX_LENGTH
                || text.chars().filter(c -> "([{".indexOf(c) >= 0).count() > MAX_BRACKETS) {
            return false;
        }
        try {
            return !Parser.FEEL.parseExpression(text).isSuccess();
        } catch (StackOverflowError tooDeep) {
            return true;
        }
    }
}
