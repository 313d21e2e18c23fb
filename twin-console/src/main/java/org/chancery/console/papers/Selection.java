package org.chancery.console.papers;

import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.NativeLabel;
import java.util.Map;
import java.util.function.Consumer;
import org.chancery.console.shell.Choice;

/** A select with a separate button, so that browsing the options with the arrow keys triggers nothing. */
class Selection extends Div {

    private static final long serialVersionUID = 1;

    private final Choice choice;

    /** @param options labels by value, in display order */
    Selection(String id, String label, Map<String, String> options, String button, Consumer<String> act) {
        addClassNames("ground-field", "selection");
        NativeLabel name = new NativeLabel(label);
        name.setFor(id);
        choice = new Choice(options);
        choice.setId(id);
        NativeButton go = new NativeButton(button, click -> act.accept(choice.value()));
        go.addClassName("action");
        add(name, choice, go);
    }

    void choose(String value) {
        choice.choose(value);
    }
}
