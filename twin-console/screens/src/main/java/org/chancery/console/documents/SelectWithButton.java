package org.chancery.console.documents;

import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.NativeLabel;
import java.util.Map;
import java.util.function.Consumer;
import org.chancery.console.shell.ActionButton;
import org.chancery.console.shell.HtmlSelect;

/** A select with a separate button, so that browsing the options with the arrow keys triggers nothing. */
class SelectWithButton extends Div {

    private final HtmlSelect select;

    /** @param options labels by value, in display order */
    SelectWithButton(String id, String label, Map<String, String> options, String button, Consumer<String> action) {
        addClassNames("ground-field", "selection");
        NativeLabel name = new NativeLabel(label);
        name.setFor(id);
        select = new HtmlSelect(options);
        select.setId(id);
        add(name, select, new ActionButton(button, () -> action.accept(select.value())));
    }

    void setValue(String value) {
        select.setValue(value);
    }
}
