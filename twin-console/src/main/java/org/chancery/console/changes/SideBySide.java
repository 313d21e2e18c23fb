package org.chancery.console.changes;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H2;
import com.vaadin.flow.component.html.H3;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Section;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.chancery.console.diagram.Diagram;
import org.chancery.engine.Comparisons.Change;

/** Shows both revisions of one changed file with the differences highlighted. {@code changes.js} synchronises them. */
class SideBySide extends Section {

    private static final long serialVersionUID = 1;

    /** Imported at each call site, so that no call can run before the script has loaded. */
    private static final String SCRIPT = "import(new URL('console/changes.js', document.baseURI).href)";

    private final transient Side before;
    private final transient Side after;
    private final transient Map<String, List<Change>> files;
    private final transient Map<String, NativeButton> buttons = new LinkedHashMap<>();
    private final Div pair = new Div();
    private String shown = "";

    SideBySide(Side before, Side after, List<Change> changes, String first) {
        this.before = before;
        this.after = after;
        files = changes.stream()
                .filter(change -> !change.file().isEmpty())
                .collect(Collectors.groupingBy(Change::file, LinkedHashMap::new, Collectors.toList()));
        pair.addClassName("side-pair");
        Div head = new Div(new H2(getTranslation("changes.side-by-side")));
        head.addClassName("side-files");
        for (String file : files.keySet()) {
            NativeButton button = new NativeButton(file, click -> open(file));
            button.addClassName("action");
            buttons.put(file, button);
            head.add(button);
        }
        add(head, pair);
        setVisible(!files.isEmpty());
        files.keySet().stream()
                .filter(file -> file.equals(first) || first.isEmpty())
                .findFirst()
                .ifPresent(this::open);
    }

    /** Opens the change's file and scrolls to its location. */
    void show(Change change) {
        open(change.file());
        Mark mark = Mark.of(change);
        pair.getElement()
                .executeJs(
                        SCRIPT + ".then((script) => script.goTo(this, [$0, $1]))",
                        mark == Mark.ADDED ? "" : before.element(change),
                        mark == Mark.REMOVED ? "" : after.element(change));
    }

    private void open(String file) {
        if (file.equals(shown)) {
            return;
        }
        shown = file;
        buttons.forEach(
                (name, button) -> button.getElement().setAttribute("aria-pressed", String.valueOf(name.equals(file))));
        pair.removeAll();
        pair.add(half(before, after, files.get(file)), half(after, before, files.get(file)));
        pair.getElement().executeJs(SCRIPT + ".then((script) => script.keepInStep(this))");
    }

    private Div half(Side side, Side other, List<Change> changes) {
        String title = getTranslation(side.earlier() ? "changes.side.before" : "changes.side.after", side.title());
        Div half = new Div(new H3(title), content(side, other, changes, title));
        half.addClassName(side.earlier() ? "side-before" : "side-after");
        return half;
    }

    private Component content(Side side, Side other, List<Change> changes, String title) {
        String file = side.file(changes.getFirst());
        String text = side.files().texts().get(file);
        if (text == null) {
            Paragraph none = new Paragraph(getTranslation("changes.no-file"));
            none.addClassName("empty");
            return none;
        }
        if (changes.stream().noneMatch(change -> change.code().endsWith("unreadable"))) {
            if (file.endsWith(".bpmn")) {
                return diagram(text, side, changes, title);
            } else if (file.endsWith(".dmn")) {
                return new MarkedTables(text, side, changes);
            } else if (file.endsWith(".form")) {
                return new MarkedFields(text, side, changes);
            }
        }
        return new MarkedLines(text, other.files().texts().getOrDefault(other.file(changes.getFirst()), ""), side);
    }

    private Diagram diagram(String xml, Side side, List<Change> changes, String title) {
        List<Diagram.Mark> marks = side.marks(changes).entrySet().stream()
                .map(marked -> {
                    Mark mark = marked.getValue();
                    Diagram.Note note = new Diagram.Note(mark.code(), "", getTranslation(mark.key()));
                    return new Diagram.Mark(marked.getKey(), mark.code(), List.of(note));
                })
                .toList();
        Diagram diagram = new Diagram();
        diagram.show(xml, title, side.texts(), marks);
        return diagram;
    }
}
