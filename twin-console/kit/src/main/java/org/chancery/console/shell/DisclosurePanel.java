package org.chancery.console.shell;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.NativeDetails;

/** Content that is hidden until the user opens it. */
public class DisclosurePanel extends NativeDetails {

    public DisclosurePanel(String id, String summary, Component... content) {
        super(summary, new Div(content));
        setId(id);
        addClassName("disclosure-panel");
    }
}
