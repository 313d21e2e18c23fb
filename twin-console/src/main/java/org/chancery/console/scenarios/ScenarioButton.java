package org.chancery.console.scenarios;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.NativeButton;

/** A button in the scenario views. */
final class ScenarioButton extends NativeButton {

    ScenarioButton(String id, String text, Runnable action) {
        super(text, click -> action.run());
        setId(id);
        addClassName("action");
    }

    ScenarioButton primary() {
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
