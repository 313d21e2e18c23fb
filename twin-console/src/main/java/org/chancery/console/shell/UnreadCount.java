package org.chancery.console.shell;

import com.vaadin.flow.component.html.Span;
import org.chancery.console.access.SignedIn;
import org.chancery.engine.Engine;
import org.chancery.engine.EngineException;
import org.chancery.engine.Notices;

/** How many notices wait for the applicant; not there while none does. */
class UnreadCount extends Span {

    private static final long serialVersionUID = 1;

    private final transient Notices notices;

    UnreadCount(Engine engine, LiveChanges live) {
        this.notices = engine.workplace().notices();
        addClassNames("tag", "unread-count");
        show();
        live.refresh(this, this::show);
    }

    private void show() {
        try {
            int unread = notices.unread(SignedIn.actor());
            setText(getTranslation("notices.unread", unread));
            setVisible(unread > 0);
        } catch (EngineException cannotTell) {
            setVisible(false); // the masthead says what ails the node; the frame must stand meanwhile
        }
    }
}
