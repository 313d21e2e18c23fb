package org.chancery.console.shell;

import com.vaadin.flow.component.html.NativeLabel;
import com.vaadin.flow.component.html.Span;
import com.vaadin.flow.dom.Element;
import java.util.function.Consumer;

/** A check box with its label, as the browser has it. */
public class Tick extends NativeLabel {

    private static final long serialVersionUID = 1;

    private final Element box = new Element("input");
    private final Span label = new Span();

    /** @param changed is told when a person changes it */
    public Tick(String id, String text, Consumer<Boolean> changed) {
        addClassName("tick");
        box.setAttribute("type", "checkbox").setAttribute("id", id);
        box.addPropertyChangeListener("checked", "change", change -> {
            if (change.isUserOriginated()) {
                changed.accept(Boolean.TRUE.equals(change.getValue()));
            }
        });
        getElement().appendChild(box);
        label.setText(text);
        add(label);
    }

    /** Its label is for those who hear the page. */
    public Tick bare() {
        label.addClassName("heard-only");
        return this;
    }

    public void say(String text) {
        label.setText(text);
    }

    public void set(boolean ticked) {
        box.setProperty("checked", ticked);
    }

    /** The third state: some, and not all. */
    public void setMixed(boolean mixed) {
        box.setProperty("indeterminate", mixed);
    }

    public void allow(boolean allowed) {
        box.setProperty("disabled", !allowed);
    }
}
