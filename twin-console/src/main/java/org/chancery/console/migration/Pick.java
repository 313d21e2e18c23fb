package org.chancery.console.migration;

import com.vaadin.flow.component.HtmlContainer;
import com.vaadin.flow.component.Tag;
import com.vaadin.flow.component.UI;
import com.vaadin.flow.dom.Element;
import java.util.Map;
import java.util.function.Function;
import org.chancery.engine.Operations.Request;

/** A choice of the wizard. It leads to the address of the request that it makes, and keeps the keyboard there. */
@Tag("select")
class Pick extends HtmlContainer {

    private static final long serialVersionUID = 1;

    /** @param options value to text, in their order */
    Pick(String id, Map<String, String> options, String chosen, Function<String, Request> request) {
        setId(id);
        options.forEach((value, text) -> getElement()
                .appendChild(new Element("option")
                        .setAttribute("value", value)
                        .setAttribute("selected", value.equals(chosen))
                        .setText(text)));
        getElement().addPropertyChangeListener("value", "change", change -> {
            String value = String.valueOf(change.getValue());
            if (options.containsKey(value)) {
                UI ui = UI.getCurrent();
                ui.navigate(MigrationView.class, MigrationView.address(request.apply(value)));
                ui.getPage().executeJs("document.getElementById($0)?.focus()", id);
            }
        });
    }
}
