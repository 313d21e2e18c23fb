package org.chancery.console.shell;

import com.vaadin.flow.component.html.Span;
import org.chancery.console.access.SignedIn;
import org.chancery.engine.EngineException;
import org.chancery.engine.Papers;

/** How many comments mention the reader and are unread; not there while none does. */
class UnreadMentions extends Span {

    private static final long serialVersionUID = 1;

    private final transient Papers papers;

    UnreadMentions(Papers papers, LiveChanges live) {
        this.papers = papers;
        addClassNames("tag", "unread-mentions");
        show();
        live.refresh(this, this::show);
    }

    private void show() {
        try {
            int unread = papers.unreadMentions(SignedIn.actor());
            setText(getTranslation("papers.mentions.unread", unread));
            setVisible(unread > 0);
        } catch (EngineException cannotTell) {
            setVisible(false); // the masthead says what ails the node; the frame must stand meanwhile
        }
    }
}
