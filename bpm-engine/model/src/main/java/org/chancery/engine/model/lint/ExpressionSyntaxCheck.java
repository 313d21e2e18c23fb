package org.chancery.engine.model.lint;

import org.chancery.engine.api.EngineException;
import org.chancery.engine.expression.FeelExpression;
import org.w3c.dom.Element;

/** Checks the syntax of expressions (§8.4.6). The engine would fail only when the first case evaluates them. */
final class ExpressionSyntaxCheck {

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
        try {
            FeelExpression.parse(text);
            return false;
        } catch (EngineException e) {
            return e.code().equals(FeelExpression.INVALID);
        }
    }
}
