package org.chancery.console.scenarios;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.NativeButton;

/** A button in the scenario views. */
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

    /** Lays out components in a row that wraps. */
    static Div row(Component... parts) {
        Div row = new Div(parts);
        row.addClassName("scenario-actions");
        return row;
    }
}
