package org.chancery.console.shell;

import com.vaadin.flow.component.html.Span;
import java.util.function.ToIntFunction;
import org.chancery.console.account.CurrentUser;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.EngineException;

/** Shows the number of unread notifications or mentions. Hidden at zero. */
public class UnreadCountBadge extends Span {

    private final transient ToIntFunction<Actor> count;
    private final String messageKey;

    /** @param messageKey the message key for the count */
    public UnreadCountBadge(ToIntFunction<Actor> count, String messageKey, UiChangeBroadcaster live) {
        this.count = count;
        this.messageKey = messageKey;
        addClassNames("tag", "unread-count");
        refresh();
        live.subscribe(this, this::refresh);
    }

    private void refresh() {
        try {
            int unread = count.applyAsInt(CurrentUser.actor());
            setText(getTranslation(messageKey, unread));
            setVisible(unread > 0);
        } catch (EngineException unavailable) {
            setVisible(false); // the page header reports the outage; the layout must still render
        }
    }
}
