package org.chancery.engine.model.standard;

import org.camunda.feel.api.FeelEngineApi;
import org.camunda.feel.api.FeelEngineBuilder;
import org.w3c.dom.Element;

/** §8.4.6: an expression can be read. The engine finds out only when the first case comes to it. */
final class Formulas {

    /** FEEL's parser goes back over what stands in brackets, in time that grows as a power of their depth. */
    private static final int MOST_BRACKETS = 4;

    private static final int LONGEST = 1_000;

    /** Loaded with the first condition in FEEL: it takes a second. */
    private static final class Parser {
        static final FeelEngineApi FEEL = FeelEngineBuilder.forJava().build();
    }

    private Formulas() {}

    /** Of a flow or a conditional event. Other languages than these two are refused as scripts. */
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

    /** Whatever stands around or between {@code ${…}} makes the result a text. */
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
