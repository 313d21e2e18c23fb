package org.chancery.console.city;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.dom.Element;
import java.util.List;

/**
 * A container for frequently redrawn content that applies only the differences. This preserves the focus and the screen
 * reader's position, and reduces traffic. For text and links only; listeners are not carried over.
 */
class Patched extends Div {

    /** An element is never patched into one with another key, so a link's target cannot change during a click. */
    static final String KEY = "data-of";

    private static final long serialVersionUID = 1;

    Patched(String className) {
        setClassName(className);
    }

    void show(Component... content) {
        show(List.of(content));
    }

    void show(List<? extends Component> content) {
        children(getElement(), content.stream().map(Component::getElement).toList());
    }

    private static void children(Element parent, List<Element> fresh) {
        while (parent.getChildCount() > fresh.size()) {
            parent.removeChild(parent.getChildCount() - 1);
        }
        for (int i = 0; i < fresh.size(); i++) {
            if (i == parent.getChildCount()) {
                parent.appendChild(fresh.get(i));
            } else if (kind(parent.getChild(i)).equals(kind(fresh.get(i)))) {
                patch(parent.getChild(i), fresh.get(i));
            } else {
                parent.setChild(i, fresh.get(i));
            }
        }
    }

    private static String kind(Element element) {
        return element.isTextNode() ? "" : element.getTag() + " " + element.getAttribute(KEY);
    }

    private static void patch(Element old, Element fresh) {
        if (old.isTextNode()) {
            old.setText(fresh.getText());
            return;
        }
        old.getAttributeNames()
                .filter(name -> !fresh.hasAttribute(name))
                .toList()
                .forEach(old::removeAttribute);
        fresh.getAttributeNames()
                .filter(name -> !fresh.getAttribute(name).equals(old.getAttribute(name)))
                .forEach(name -> old.setAttribute(name, fresh.getAttribute(name)));
        children(old, fresh.getChildren().toList());
    }
}
