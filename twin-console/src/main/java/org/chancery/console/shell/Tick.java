package org.chancery.console.shell;

import com.vaadin.flow.component.html.NativeLabel;
import com.vaadin.flow.component.html.Span;
import com.vaadin.flow.dom.Element;
import java.util.function.Consumer;

/** A native checkbox with a label. */
public class Tick extends NativeLabel {

    private static final long serialVersionUID = 1;

    private final Element box = new Element("input");
    private final Span label = new Span();

    /** @param changed called when the user changes the value */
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

    /** Makes the label available only to screen readers. */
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

    /** Sets the third state, for a partial selection. */
    public void setMixed(boolean mixed) {
        box.setProperty("indeterminate", mixed);
    }

    public void allow(boolean allowed) {
        box.setProperty("disabled", !allowed);
    }
}
