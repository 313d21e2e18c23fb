package org.chancery.console.documents;

import com.vaadin.flow.component.html.ListItem;
import org.chancery.console.shell.Widgets;
import org.chancery.engine.api.document.DocumentService.Comment;
import org.chancery.engine.api.document.DocumentService.State;

/** Shows one comment with its author, time and unread status. */
class CaseCommentItem extends ListItem {

    CaseCommentItem(DocumentPanelFactory context, Comment comment) {
        if (comment.unread()) {
            add(Widgets.span("tag", getTranslation("papers.mention.unread")));
        }
        add(context.byline(comment.by(), comment.organisation(), comment.at(), getLocale()));
        if (comment.state() == State.SHOWN) {
            add(context.mentions.render(comment.text(), getLocale()));
        } else {
            add(Widgets.muted(getTranslation("papers.comment." + comment.state())));
        }
    }
}
