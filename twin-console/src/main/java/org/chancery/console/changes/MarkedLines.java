package org.chancery.console.changes;

import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.dom.Element;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

/** Shows the lines missing from the other revision, with context, or all lines if none are missing. */
class MarkedLines extends Div {

    private static final long serialVersionUID = 1;
    private static final int AROUND = 2;
    private static final int MOST = 400;
    private static final int LONGEST = 2_000;

    MarkedLines(String text, String other, Side side) {
        addClassName("marked-lines");
        List<String> lines = text.lines().toList();
        Set<String> theirs = Set.copyOf(other.lines().toList());
        boolean any = !theirs.containsAll(lines);
        int[] shown = IntStream.range(0, lines.size())
                .filter(at -> !any
                        || !theirs.containsAll(
                                lines.subList(Math.max(0, at - AROUND), Math.min(lines.size(), at + AROUND + 1))))
                .limit(MOST + 1)
                .toArray();
        Mark mark = side.earlier() ? Mark.REMOVED : Mark.ADDED;
        for (int i = 0; i < Math.min(shown.length, MOST); i++) {
            String line = lines.get(shown[i]);
            boolean own = !theirs.contains(line);
            Element code =
                    new Element("code").setText(line.length() > LONGEST ? line.substring(0, LONGEST) + "…" : line);
            Element row = new Element(own ? side.earlier() ? "del" : "ins" : "div")
                    .setAttribute("data-line", String.valueOf(shown[i] + 1))
                    .setAttribute("data-field", line.split("[=:]", 2)[0].strip())
                    .appendChild(code);
            row.getClassList().set("tone-" + mark.code(), own);
            getElement().appendChild(row);
        }
        if (shown.length > MOST) {
            add(new Paragraph(getTranslation("changes.cut")));
        }
    }
}
