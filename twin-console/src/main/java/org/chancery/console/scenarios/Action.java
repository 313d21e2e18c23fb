package org.chancery.console.scenarios;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.NativeButton;

/** A button of these screens. */
final class Action extends NativeButton {

    private static final long serialVersionUID = 1;

    Action(String id, String text, Runnable act) {
        super(text, click -> act.run());
        setId(id);
        addClassName("action");
    }

    Action primary() {
        addClassName("primary");
        return this;
    }

    /** Side by side, as far as there is room. */
    static Div row(Component... parts) {
        Div row = new Div(parts);
        row.addClassName("scenario-actions");
        return row;
    }
}
