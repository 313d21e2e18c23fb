package org.chancery.console.shell;

import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.NativeButton;

/** Asks for confirmation before an irreversible action. The cancel button has the initial focus. */
public class ConfirmationBanner extends MessageBanner {

    public ConfirmationBanner(String title, String text, NativeButton confirm, NativeButton cancel) {
        super(Kind.NOTE, title, text);
        confirm.addClassNames("action", "primary");
        cancel.addClassNames("action", "plain");
        Div buttons = Widgets.box("links", confirm, cancel);
        add(buttons);
        addAttachListener(attached -> cancel.focus());
    }
}
