package org.chancery.console.shell;

import com.vaadin.flow.component.HtmlContainer;
import com.vaadin.flow.component.Tag;
import com.vaadin.flow.dom.Element;
import java.util.ArrayList;
import java.util.Map;

/** One of a few, as browsers offer it. */
@Tag("select")
public class Choice extends HtmlContainer {

    private static final long serialVersionUID = 1;

    private final ArrayList<String> values;
    private final String first;

    /** @param options value to text, in their order, at least one; the first is chosen */
    public Choice(Map<String, String> options) {
        this(options, options.keySet().iterator().next());
    }

    /** @param chosen the value that it shows first */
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

    /** Never what a browser has made up. */
    public String value() {
        String value = getElement().getProperty("value", first);
        return values.contains(value) ? value : first;
    }

    public void choose(String value) {
        getElement().setProperty("value", value);
        // A list that is new in the browser has no options before this.
        getElement().executeJs("this.value = $0", value);
    }
}
