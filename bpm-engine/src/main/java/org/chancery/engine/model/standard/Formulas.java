package org.chancery.engine.model.standard;

import org.camunda.feel.api.FeelEngineApi;
import org.camunda.feel.api.FeelEngineBuilder;
import org.w3c.dom.Element;

/** Checks the syntax of expressions (§8.4.6). The engine would fail only when the first case evaluates them. */
final class Formulas {

    /** The FEEL parser backtracks over brackets, which takes time exponential in their depth. */
    private static final int MOST_BRACKETS = 4;

    private static final int LONGEST = 1_000;

    /** Loaded lazily, because it takes a second. */
    private static final class Parser {
        static final FeelEngineApi FEEL = FeelEngineBuilder.forJava().build();
    }

    private Formulas() {}

    /**
     * Checks the condition of a flow or conditional event. Languages other than JUEL and FEEL are rejected elsewhere.
     */
    static void condition(Element condition, Faults faults) {
        String text = condition.getTextContent().strip();
        String language = condition.getAttribute("language");
        if (text.isEmpty()) {
            faults.add(condition, "unrunnable.empty-condition");
        } else if (language.isEmpty() && !isOneExpression(text)) {
            faults.add(condition, "unrunnable.condition-text", text);
        } else if (language.equals("feel") && isNoFeel(text)) {
            faults.add(condition, "unrunnable.feel", text);
        }
    }

    /** Any text around or between {@code ${…}} makes the result a string. */
    static boolean isOneExpression(String text) {
        return (text.startsWith("${") || text.startsWith("#{")) && text.endsWith("}") && !isComputed(text.substring(2));
    }

    static boolean isComputed(String text) {
        return text.contains("${") || text.contains("#{");
    }

    private static boolean isNoFeel(String text) {
        if (text.length() > LONGEST
                || text.chars().filter(sign -> "([{".indexOf(sign) >= 0).count() > MOST_BRACKETS) {
            return false;
        }
        try {
            return !Parser.FEEL.parseExpression(text).isSuccess();
        } catch (StackOverflowError tooTall) {
            return true;
        }
    }
}
