package org.chancery.console.editor;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.NativeDetails;
import com.vaadin.flow.component.html.NativeLabel;
import com.vaadin.flow.component.html.Paragraph;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.chancery.console.shell.Choice;
import org.chancery.console.shell.Field;

/** The toolbar above the editor: selects, adds and removes files, and shows the save status. */
class FileBar extends Div {

    private static final long serialVersionUID = 1;
    private static final List<String> SUFFIXES = List.of(".bpmn", ".dmn", ".form", ".properties");

    private final transient Consumer<String> choose;
    private final transient BiConsumer<NewFile, String> add;
    private final transient Runnable remove;
    private final Div ofFiles = new Div();
    private transient List<Object> shown = List.of();

    FileBar(Consumer<String> choose, BiConsumer<NewFile, String> add, Runnable remove, Component state) {
        this.choose = choose;
        this.add = add;
        this.remove = remove;
        addClassName("edit-bar");
        ofFiles.addClassName("edit-files");
        NativeButton wide = new NativeButton(getTranslation("edit.whole-window"));
        wide.setId("whole-window"); // handled by edit.js
        wide.addClassName("action");
        wide.getElement().setAttribute("aria-pressed", "false");
        add(ofFiles, state, wide);
    }

    /** @param kept the file that cannot be removed */
    void show(List<String> files, String file, boolean editable, String kept) {
        if (shown.equals(List.of(files, file, editable))) {
            return; // preserves the focus and any typed input
        }
        shown = List.of(files, file, editable);
        ofFiles.removeAll();
        if (!files.isEmpty()) {
            NativeLabel label = new NativeLabel(getTranslation("edit.file"));
            label.setFor("edit-file");
            ofFiles.add(label, choice(files, file));
        }
        if (editable) {
            ofFiles.add(adding(files));
        }
        if (editable && !file.equals(kept)) {
            ofFiles.add(menu(
                    "edit.remove",
                    new Paragraph(getTranslation("edit.remove.hint", file)),
                    button("edit.remove.do", "remove-file", remove)));
        }
    }

    private Choice choice(List<String> files, String file) {
        Map<String, String> options = new LinkedHashMap<>();
        files.stream()
                .sorted(Comparator.comparing(name -> SUFFIXES.indexOf(Editors.suffix(name))))
                .forEach(name -> options.put(name, kindOf(name) + " · " + name));
        Choice choice = new Choice(options, file);
        choice.setId("edit-file");
        choice.getElement().addPropertyChangeListener("value", change -> choose.accept(choice.value()));
        return choice;
    }

    private NativeDetails adding(List<String> files) {
        Map<String, String> kinds = new LinkedHashMap<>();
        for (NewFile kind : NewFile.values()) {
            kinds.put(kind.name(), kindOf(kind.file("")));
        }
        Choice kind = new Choice(kinds);
        kind.setId("new-kind");
        NativeLabel label = new NativeLabel(getTranslation("edit.add.kind"));
        label.setFor("new-kind");
        Div chosen = new Div(label, kind);
        chosen.addClassName("ground-field");
        Field name = Field.line("new-name", getTranslation("edit.add.name"), getTranslation("edit.add.name.hint"));
        Paragraph problem = new Paragraph();
        problem.addClassName("edit-problem");
        problem.getElement().setAttribute("role", "alert");
        return menu("edit.add", chosen, name, problem, button("edit.add.do", "add-file", () -> {
            NewFile wanted = NewFile.valueOf(kind.value());
            if (!NewFile.isName(name.value())) {
                problem.setText(getTranslation("edit.add.name.wrong"));
            } else if (files.contains(wanted.file(name.value()))) {
                problem.setText(getTranslation("edit.add.name.taken"));
            } else {
                add.accept(wanted, name.value());
            }
        }));
    }

    private String kindOf(String file) {
        return getTranslation("edit.kind." + Editors.suffix(file).substring(1));
    }

    private NativeDetails menu(String key, Component... content) {
        NativeDetails menu = new NativeDetails(getTranslation(key), new Div(content));
        menu.addClassName("edit-menu");
        menu.setId(key.replace('.', '-'));
        menu.getElement().setAttribute("name", "edit-menu");
        return menu;
    }

    private NativeButton button(String key, String id, Runnable act) {
        NativeButton button = new NativeButton(getTranslation(key), click -> act.run());
        button.setId(id);
        button.addClassNames("action", "primary");
        return button;
    }
}
