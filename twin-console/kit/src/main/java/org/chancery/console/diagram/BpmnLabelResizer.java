package org.chancery.console.diagram;

import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Widens narrow labels. A label may be sized for two Chinese characters, and bpmn-js breaks translated words to fit.
 */
final class BpmnLabelResizer {

    /** In diagram units; fits twelve Latin letters. */
    private static final int MIN_WIDTH = 68;

    /** Matches the format that modellers write; labels in other formats are left unchanged. */
    private static final Pattern BOUNDS = Pattern.compile("(BPMNLabel>\\s*<\\w+:Bounds x=\")(-?\\d+(?:\\.\\d+)?)"
            + "(\" y=\"[^\"]*\" width=\")(\\d+(?:\\.\\d+)?)(?=\")");

    private BpmnLabelResizer() {}

    /** Returns the model with each label wide enough for a word, around the same centre. For display only. */
    static String widen(String xml) {
        return BOUNDS.matcher(xml).replaceAll(label -> Matcher.quoteReplacement(widen(label)));
    }

    private static String widen(MatchResult label) {
        double extra = MIN_WIDTH - Double.parseDouble(label.group(4));
        double left = Double.parseDouble(label.group(2)) - extra / 2;
        return extra > 0 ? label.group(1) + left + label.group(3) + MIN_WIDTH : label.group();
    }
}
