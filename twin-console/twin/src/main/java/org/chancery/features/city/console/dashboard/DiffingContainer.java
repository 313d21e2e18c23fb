package org.chancery.features.city.console.dashboard;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.dom.Element;
import java.util.List;

/**
 * A container for frequently redrawn content that applies only the differences. This preserves the focus and the screen
 * reader's position, and reduces traffic. For text and links only; listeners are not carried over.
 */
class DiffingContainer extends Div {

    /** An element is never patched into one with another key, so a link's target cannot change during a click. */
    static final String KEY = "data-of";

    DiffingContainer(String className) {
        setClassName(className);
    }

    void show(Component... content) {
        show(List.of(content));
    }

    void show(List<? extends Component> content) {
        patchChildren(getElement(), content.stream().map(Component::getElement).toList());
    }

    private static void patchChildren(Element parent, List<Element> updated) {
        while (parent.getChildCount() > updated.size()) {
            parent.removeChild(parent.getChildCount() - 1);
        }
        for (int i = 0; i < updated.size(); i++) {
            if (i == parent.getChildCount()) {
                parent.appendChild(updated.get(i));
            } else if (identity(parent.getChild(i)).equals(identity(updated.get(i)))) {
                patch(parent.getChild(i), updated.get(i));
            } else {
                parent.setChild(i, updated.get(i));
            }
        }
    }

    private static String identity(Element element) {
        return element.isTextNode() ? "" : element.getTag() + " " + element.getAttribute(KEY);
    }

    private static void patch(Element old, Element updated) {
        if (old.isTextNode()) {
            old.setText(updated.getText());
            return;
        }
        old.getAttributeNames()
                .filter(name -> !updated.hasAttribute(name))
                .toList()
                .forEach(old::removeAttribute);
        updated.getAttributeNames()
                .filter(name -> !updated.getAttribute(name).equals(old.getAttribute(name)))
                .forEach(name -> old.setAttribute(name, updated.getAttribute(name)));
        patchChildren(old, updated.getChildren().toList());
    }
}
