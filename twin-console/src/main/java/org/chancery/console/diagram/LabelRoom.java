package org.chancery.console.diagram;

import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A model gives each label the width of its own name, two Chinese characters perhaps, and bpmn-js cuts words to that. */
final class LabelRoom {

    /** In the diagram's units: twelve Latin letters. */
    private static final int LEAST_WIDTH = 68;

    /** As modelers write it; a label that is written otherwise stays as it is. */
    private static final Pattern BOUNDS = Pattern.compile("(BPMNLabel>\\s*<\\w+:Bounds x=\")(-?\\d+(?:\\.\\d+)?)"
            + "(\" y=\"[^\"]*\" width=\")(\\d+(?:\\.\\d+)?)(?=\")");

    private LabelRoom() {}

    /** The same model with room for a word in each label, around the same middle. For drawing only. */
    static String widened(String xml) {
        return BOUNDS.matcher(xml).replaceAll(label -> Matcher.quoteReplacement(widened(label)));
    }

    private static String widened(MatchResult label) {
        double lacking = LEAST_WIDTH - Double.parseDouble(label.group(4));
        double left = Double.parseDouble(label.group(2)) - lacking / 2;
        return lacking > 0 ? label.group(1) + left + label.group(3) + LEAST_WIDTH : label.group();
    }
}
