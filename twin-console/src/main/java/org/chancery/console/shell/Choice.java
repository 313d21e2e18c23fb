package org.chancery.console.shell;

import com.vaadin.flow.component.HtmlContainer;
import com.vaadin.flow.component.Tag;
import com.vaadin.flow.dom.Element;
import java.util.ArrayList;
import java.util.Map;

/** A native select element. */
@Tag("select")
public class Choice extends HtmlContainer {

    private static final long serialVersionUID = 1;

    private final ArrayList<String> values;
    private final String first;

    /** @param options labels by value, in display order; must not be empty; the first is selected */
    public Choice(Map<String, String> options) {
        this(options, options.keySet().iterator().next());
    }

    /** @param chosen the initially selected value */
    public Choice(Map<String, String> options, String chosen) {
        values = new ArrayList<>(options.keySet());
        first = chosen;
        options.forEach((value, text) -> getElement()
                .appendChild(new Element("option")
                        .setAttribute("value", value)
                        .setAttribute("selected", value.equals(chosen))
                        .setText(text)));
        getElement().addPropertyChangeListener("value", "change", change -> {});
    }

    /** Returns the selected value, or the initial one if the browser sent an unknown value. */
    public String value() {
        String value = getElement().getProperty("value", first);
        return values.contains(value) ? value : first;
    }

    public void choose(String value) {
        getElement().setProperty("value", value);
        // A new select has no options in the browser until this point.
        getElement().executeJs("this.value = $0", value);
    }
}
