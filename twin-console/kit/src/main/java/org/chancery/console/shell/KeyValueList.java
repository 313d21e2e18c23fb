package org.chancery.console.shell;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.html.DescriptionList;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.Span;

/** A description list with one name and value per line. */
public class KeyValueList extends DescriptionList {

    public KeyValueList() {
        addClassName("facts");
    }

    public KeyValueList addItem(String name, Component value) {
        Div pair = new Div(new Term(name), new Description(value));
        add(pair);
        return this;
    }

    public KeyValueList addItem(String name, String value) {
        return addItem(name, new Span(value));
    }
}
