package org.chancery.console.shell;

import com.vaadin.flow.component.html.Span;
import java.util.function.ToIntFunction;
import org.chancery.console.access.SignedIn;
import org.chancery.engine.Actor;
import org.chancery.engine.EngineException;

/** Shows the number of unread notifications or mentions. Hidden at zero. */
class UnreadCount extends Span {

    private static final long serialVersionUID = 1;

    private final transient ToIntFunction<Actor> count;
    private final String text;

    /** @param text the message key for the count */
    UnreadCount(ToIntFunction<Actor> count, String text, LiveChanges live) {
        this.count = count;
        this.text = text;
        addClassNames("tag", "unread-count");
        show();
        live.refresh(this, this::show);
    }

    private void show() {
        try {
            int unread = count.applyAsInt(SignedIn.actor());
            setText(getTranslation(text, unread));
            setVisible(unread > 0);
        } catch (EngineException cannotTell) {
            setVisible(false); // the page header reports the outage; the layout must still render
        }
    }
}
