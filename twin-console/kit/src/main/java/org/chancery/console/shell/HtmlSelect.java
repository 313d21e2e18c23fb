package org.chancery.console.shell;

import com.vaadin.flow.component.HtmlContainer;
import com.vaadin.flow.component.Tag;
import com.vaadin.flow.dom.Element;
import java.text.Collator;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;

/** A native select element. */
@Tag("select")
public class HtmlSelect extends HtmlContainer {

    private final ArrayList<String> values;
    private final String initial;

    /** @param options labels by value, in display order; must not be empty; the first is selected */
    public HtmlSelect(Map<String, String> options) {
        this(options, options.keySet().iterator().next());
    }

    /** @param selected the initially selected value */
    public HtmlSelect(Map<String, String> options, String selected) {
        values = new ArrayList<>(options.keySet());
        initial = selected;
        options.forEach((value, text) -> getElement()
                .appendChild(new Element("option")
                        .setAttribute("value", value)
                        .setAttribute("selected", value.equals(selected))
                        .setText(text)));
        getElement().addPropertyChangeListener("value", "change", change -> {});
    }

    /** Sorts options by their labels, alphabetically or by pinyin. */
    public static Map<String, String> sortByLabel(Map<String, String> options, Locale locale) {
        Map<String, String> sorted = new LinkedHashMap<>();
        options.entrySet().stream()
                .sorted(Map.Entry.comparingByValue(Collator.getInstance(locale)))
                .forEach(option -> sorted.put(option.getKey(), option.getValue()));
        return sorted;
    }

    /** Returns the selected value, or the initial one if the browser sent an unknown value. */
    public String value() {
        String value = getElement().getProperty("value", initial);
        return values.contains(value) ? value : initial;
    }

    public void setValue(String value) {
        getElement().setProperty("value", value);
        // A new select has no options in the browser until this point.
        getElement().executeJs("this.value = $0", value);
    }
}
