package org.chancery.console.shell;

import com.vaadin.flow.component.html.NativeButton;

/** A button that runs an action. */
public final class ActionButton extends NativeButton {

    public ActionButton(String text, Runnable action) {
        super(text, click -> action.run());
        addClassName("action");
    }

    public ActionButton(String id, String text, Runnable action) {
        this(text, action);
        setId(id);
    }

    /** Marks the main action of a form or page. */
    public ActionButton primary() {
        return Widgets.styled(this, "primary");
    }

    /** Marks a secondary action, such as cancelling. */
    public ActionButton plain() {
        return Widgets.styled(this, "plain");
    }
}
