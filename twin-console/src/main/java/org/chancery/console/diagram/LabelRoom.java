package org.chancery.console.diagram;

import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Widens narrow labels. A label may be sized for two Chinese characters, and bpmn-js breaks translated words to fit.
 */
final class LabelRoom {

    /** In diagram units; fits twelve Latin letters. */
    private static final int LEAST_WIDTH = 68;

    /** Matches the format that modellers write; labels in other formats are left unchanged. */
    private static final Pattern BOUNDS = Pattern.compile("(BPMNLabel>\\s*<\\w+:Bounds x=\")(-?\\d+(?:\\.\\d+)?)"
            + "(\" y=\"[^\"]*\" width=\")(\\d+(?:\\.\\d+)?)(?=\")");

    private LabelRoom() {}

    /** Returns the model with each label wide enough for a word, around the same centre. For display only. */
    static String widened(String xml) {
        return BOUNDS.matcher(xml).replaceAll(label -> Matcher.quoteReplacement(widened(label)));
    }

    private static String widened(MatchResult label) {
        double lacking = LEAST_WIDTH - Double.parseDouble(label.group(4));
        double left = Double.parseDouble(label.group(2)) - lacking / 2;
        return lacking > 0 ? label.group(1) + left + label.group(3) + LEAST_WIDTH : label.group();
    }
}
