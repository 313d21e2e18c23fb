package org.chancery.console.shell;

import com.vaadin.flow.component.HtmlContainer;
import com.vaadin.flow.component.Tag;
import com.vaadin.flow.dom.Element;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.function.UnaryOperator;

/** A group of native checkboxes. */
@Tag("fieldset")
public class HtmlCheckboxGroup extends HtmlContainer {

    private final LinkedHashMap<String, Element> boxes = new LinkedHashMap<>();

    /** @param labels returns the label for a value */
    public HtmlCheckboxGroup(String legend, List<String> values, UnaryOperator<String> labels) {
        addClassName("ticks");
        getElement().appendChild(new Element("legend").setText(legend));
        values.stream().distinct().forEach(value -> {
            Element box = new Element("input").setAttribute("type", "checkbox").setAttribute("value", value);
            box.addPropertyChangeListener("checked", "change", change -> {});
            boxes.put(value, box);
            getElement().appendChild(new Element("label").appendChild(box, Element.createText(labels.apply(value))));
        });
    }

    /** Adds a hint below the legend. */
    public HtmlCheckboxGroup withHint(String hint) {
        getElement()
                .insertChild(
                        1, new Element("div").setAttribute("class", "muted").setText(hint));
        return this;
    }

    public void onChange(Runnable listener) {
        boxes.values().forEach(box -> box.addPropertyChangeListener("checked", change -> listener.run()));
    }

    public List<String> selectedValues() {
        return boxes.keySet().stream()
                .filter(value -> boxes.get(value).getProperty("checked", false))
                .toList();
    }

    public void select(String value) {
        boxes.get(value).setProperty("checked", true);
    }
}
