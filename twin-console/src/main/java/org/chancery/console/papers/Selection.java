package org.chancery.console.papers;

import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.NativeLabel;
import com.vaadin.flow.dom.Element;
import java.util.Map;
import java.util.function.Consumer;

/** A choice and the button that acts on it: the arrow keys go through a list without doing anything. */
class Selection extends Div {

    private static final long serialVersionUID = 1;

    private final Element select = new Element("select");

    /** @param options what is shown for each value, in their order */
    Selection(String id, String label, Map<String, String> options, String button, Consumer<String> act) {
        addClassNames("ground-field", "selection");
        NativeLabel name = new NativeLabel(label);
        name.setFor(id);
        select.setAttribute("id", id);
        select.addPropertyChangeListener("value", "change", change -> {});
        options.forEach((value, text) -> select.appendChild(
                new Element("option").setAttribute("value", value).setText(text)));
        NativeButton go = new NativeButton(button, click -> {
            String chosen = select.getProperty("value", "");
            act.accept(
                    options.containsKey(chosen)
                            ? chosen
                            : options.keySet().iterator().next());
        });
        go.addClassName("action");
        add(name);
        getElement().appendChild(select, go.getElement());
    }

    void choose(String value) {
        select.setProperty("value", value);
        select.executeJs("this.value = $0", value); // a list that is new in the browser has no options before this
    }
}
