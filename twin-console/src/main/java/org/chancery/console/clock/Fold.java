package org.chancery.console.clock;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.HasComponents;
import com.vaadin.flow.component.Tag;
import com.vaadin.flow.dom.Element;

/** What is folded away until somebody asks for it; it stays open when its content changes. */
@Tag("details")
class Fold extends Component implements HasComponents {

    private static final long serialVersionUID = 1;

    private final Element summary = new Element("summary");

    Fold() {
        getElement().appendChild(summary);
    }

    void summary(String text) {
        summary.setText(text);
    }
}
