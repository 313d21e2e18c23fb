package org.chancery.console.modeldiff;

import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.dom.Element;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

/** Shows the lines missing from the other revision, with context, or all lines if none are missing. */
class TextDiffPanel extends Div {

    private static final int CONTEXT_LINES = 2;
    private static final int MAX_LINES = 400;
    private static final int MAX_LINE_LENGTH = 2_000;

    TextDiffPanel(String text, String other, DiffSide side) {
        addClassName("marked-lines");
        List<String> lines = text.lines().toList();
        Set<String> otherLines = Set.copyOf(other.lines().toList());
        boolean hasChanges = !otherLines.containsAll(lines);
        int[] shown = IntStream.range(0, lines.size())
                .filter(at -> !hasChanges
                        || !otherLines.containsAll(lines.subList(
                                Math.max(0, at - CONTEXT_LINES), Math.min(lines.size(), at + CONTEXT_LINES + 1))))
                .limit(MAX_LINES + 1)
                .toArray();
        DiffMarker mark = side.earlier() ? DiffMarker.REMOVED : DiffMarker.ADDED;
        for (int i = 0; i < Math.min(shown.length, MAX_LINES); i++) {
            String line = lines.get(shown[i]);
            boolean changed = !otherLines.contains(line);
            Element code = new Element("code")
                    .setText(line.length() > MAX_LINE_LENGTH ? line.substring(0, MAX_LINE_LENGTH) + "…" : line);
            Element row = new Element(changed ? side.earlier() ? "del" : "ins" : "div")
                    .setAttribute("data-line", String.valueOf(shown[i] + 1))
                    .setAttribute("data-field", line.split("[=:]", 2)[0].strip())
                    .appendChild(code);
            row.getClassList().set("tone-" + mark.code(), changed);
            getElement().appendChild(row);
        }
        if (shown.length > MAX_LINES) {
            add(new Paragraph(getTranslation("changes.cut")));
        }
    }
}
