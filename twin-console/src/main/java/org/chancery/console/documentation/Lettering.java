package org.chancery.console.documentation;

import java.text.BreakIterator;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.chancery.console.documentation.Ink.Label;

/** Wraps diagram labels into lines. Long labels are truncated here, but appear in full in the step list. */
final class Lettering {

    static final double SIZE = 12;
    static final double LEADING = 14;
    private static final int LONGEST = 160;

    private Lettering() {}

    /** @param y the vertical centre of the text block */
    static List<Label> around(String text, double x, double y, double width) {
        List<String> lines = lines(text, width);
        return below(lines, x, y - lines.size() * LEADING / 2);
    }

    static List<Label> below(List<String> lines, double x, double top) {
        List<Label> labels = new ArrayList<>();
        lines.forEach(line -> labels.add(new Label(line, x, top + labels.size() * LEADING + 11, SIZE, false)));
        return labels;
    }

    static List<String> lines(String name, double width) {
        String text =
                Words.cut(name, LONGEST).replaceAll("[\\s\\p{Cntrl}]+", " ").strip();
        BreakIterator breaks = BreakIterator.getLineInstance(Locale.ROOT);
        breaks.setText(text);
        List<String> lines = new ArrayList<>();
        int begin = 0;
        int fits = 0;
        for (int end = breaks.next(); end != BreakIterator.DONE; end = breaks.next()) {
            if (fits > begin && Label.width(text.substring(begin, end).strip(), SIZE) > width) {
                lines.add(text.substring(begin, fits).strip());
                begin = fits;
            }
            fits = end;
        }
        if (begin < text.length()) {
            lines.add(text.substring(begin));
        }
        return lines;
    }
}
