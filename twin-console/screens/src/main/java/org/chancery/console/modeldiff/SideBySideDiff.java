package org.chancery.console.modeldiff;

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
import org.chancery.console.diagram.BpmnViewer;
import org.chancery.console.shell.ActionButton;
import org.chancery.console.shell.Widgets;
import org.chancery.engine.api.workbench.ModelDiffService.Change;

/** Shows both revisions of one changed file with the differences highlighted. {@code changes.js} synchronises them. */
class SideBySideDiff extends Section {

    /** Imported at each call site, so that no call can run before the script has loaded. */
    private static final String SCRIPT = "import(new URL('console/changes.js', document.baseURI).href)";

    private final transient DiffSide before;
    private final transient DiffSide after;
    private final transient Map<String, List<Change>> files;
    private final transient Map<String, NativeButton> buttons = new LinkedHashMap<>();
    private final Div pair = Widgets.box("side-pair");
    private String currentFile = "";

    SideBySideDiff(DiffSide before, DiffSide after, List<Change> changes, String first) {
        this.before = before;
        this.after = after;
        files = changes.stream()
                .filter(change -> !change.file().isEmpty())
                .collect(Collectors.groupingBy(Change::file, LinkedHashMap::new, Collectors.toList()));
        Div header = Widgets.box("side-files", new H2(getTranslation("changes.side-by-side")));
        for (String file : files.keySet()) {
            NativeButton button = new ActionButton(file, () -> open(file));
            buttons.put(file, button);
            header.add(button);
        }
        add(header, pair);
        setVisible(!files.isEmpty());
        files.keySet().stream()
                .filter(file -> file.equals(first) || first.isEmpty())
                .findFirst()
                .ifPresent(this::open);
    }

    /** Opens the change's file and scrolls to its location. */
    void scrollTo(Change change) {
        open(change.file());
        DiffMarker mark = DiffMarker.of(change);
        pair.getElement()
                .executeJs(
                        SCRIPT + ".then((script) => script.goTo(this, [$0, $1]))",
                        mark == DiffMarker.ADDED ? "" : before.element(change),
                        mark == DiffMarker.REMOVED ? "" : after.element(change));
    }

    private void open(String file) {
        if (file.equals(currentFile)) {
            return;
        }
        currentFile = file;
        buttons.forEach(
                (name, button) -> button.getElement().setAttribute("aria-pressed", String.valueOf(name.equals(file))));
        pair.removeAll();
        pair.add(pane(before, after, files.get(file)), pane(after, before, files.get(file)));
        pair.getElement().executeJs(SCRIPT + ".then((script) => script.keepInStep(this))");
    }

    private Div pane(DiffSide side, DiffSide other, List<Change> changes) {
        String title = getTranslation(side.earlier() ? "changes.side.before" : "changes.side.after", side.title());
        Div pane = new Div(new H3(title), content(side, other, changes, title));
        pane.addClassName(side.earlier() ? "side-before" : "side-after");
        return pane;
    }

    private Component content(DiffSide side, DiffSide other, List<Change> changes, String title) {
        String file = side.file(changes.getFirst());
        String text = side.files().texts().get(file);
        if (text == null) {
            return Widgets.styled(new Paragraph(getTranslation("changes.no-file")), "empty");
        }
        if (changes.stream().noneMatch(change -> change.code().endsWith("unreadable"))) {
            if (file.endsWith(".bpmn")) {
                return diagram(text, side, changes, title);
            } else if (file.endsWith(".dmn")) {
                return new DecisionDiffPanel(text, side, changes);
            } else if (file.endsWith(".form")) {
                return new FormDiffPanel(text, side, changes);
            }
        }
        return new TextDiffPanel(text, other.files().texts().getOrDefault(other.file(changes.getFirst()), ""), side);
    }

    private BpmnViewer diagram(String xml, DiffSide side, List<Change> changes, String title) {
        List<BpmnViewer.Highlight> marks = side.marks(changes).entrySet().stream()
                .map(marked -> {
                    DiffMarker mark = marked.getValue();
                    BpmnViewer.Note note = new BpmnViewer.Note(mark.code(), "", getTranslation(mark.messageKey()));
                    return new BpmnViewer.Highlight(marked.getKey(), mark.code(), List.of(note));
                })
                .toList();
        BpmnViewer diagram = new BpmnViewer();
        diagram.show(xml, title, side.texts(), marks);
        return diagram;
    }
}
