package org.chancery.console.shell;

import com.vaadin.flow.component.html.NativeLabel;
import com.vaadin.flow.component.html.Span;
import com.vaadin.flow.dom.Element;
import java.util.function.Consumer;

/** A native checkbox with a label. */
public class HtmlCheckbox extends NativeLabel {

    private final Element box = new Element("input");
    private final Span label = new Span();

    /** @param onChange called when the user changes the value */
    public HtmlCheckbox(String id, String text, Consumer<Boolean> onChange) {
        addClassName("tick");
        box.setAttribute("type", "checkbox").setAttribute("id", id);
        box.addPropertyChangeListener("checked", "change", change -> {
            if (change.isUserOriginated()) {
                onChange.accept(Boolean.TRUE.equals(change.getValue()));
            }
        });
        getElement().appendChild(box);
        label.setText(text);
        add(label);
    }

    /** Makes the label available only to screen readers. */
    public HtmlCheckbox withHiddenLabel() {
        label.addClassName("heard-only");
        return this;
    }

    public void setLabelText(String text) {
        label.setText(text);
    }

    public void setChecked(boolean checked) {
        box.setProperty("checked", checked);
    }

    /** Sets the third state, for a partial selection. */
    public void setIndeterminate(boolean indeterminate) {
        box.setProperty("indeterminate", indeterminate);
    }

    public void setInputEnabled(boolean enabled) {
        box.setProperty("disabled", !enabled);
    }
}
