package org.chancery.console.documentation;

import java.text.BreakIterator;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.chancery.console.documentation.GraphicPrimitive.Label;

/** Wraps diagram labels into lines. Long labels are truncated here, but appear in full in the step list. */
final class DiagramLabelLayout {

    static final double FONT_SIZE = 12;
    static final double LINE_HEIGHT = 14;
    private static final int MAX_LENGTH = 160;

    private DiagramLabelLayout() {}

    /** @param y the vertical centre of the text block */
    static List<Label> centred(String text, double x, double y, double width) {
        List<String> lines = wrap(text, width);
        return below(lines, x, y - lines.size() * LINE_HEIGHT / 2);
    }

    static List<Label> below(List<String> lines, double x, double top) {
        List<Label> labels = new ArrayList<>();
        lines.forEach(line -> labels.add(new Label(line, x, top + labels.size() * LINE_HEIGHT + 11, FONT_SIZE, false)));
        return labels;
    }

    static List<String> wrap(String name, double width) {
        String text = ManualMessages.truncate(name, MAX_LENGTH)
                .replaceAll("[\\s\\p{Cntrl}]+", " ")
                .strip();
        BreakIterator breaks = BreakIterator.getLineInstance(Locale.ROOT);
        breaks.setText(text);
        List<String> lines = new ArrayList<>();
        int start = 0;
        int fits = 0;
        for (int end = breaks.next(); end != BreakIterator.DONE; end = breaks.next()) {
            if (fits > start && Label.width(text.substring(start, end).strip(), FONT_SIZE) > width) {
                lines.add(text.substring(start, fits).strip());
                start = fits;
            }
            fits = end;
        }
        if (start < text.length()) {
            lines.add(text.substring(start));
        }
        return lines;
    }
}
