package org.chancery.console.papers;

import com.vaadin.flow.component.html.ListItem;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Span;
import org.chancery.engine.Papers.Comment;
import org.chancery.engine.Papers.State;

/** Shows one comment with its author, time and unread status. */
class CommentItem extends ListItem {

    private static final long serialVersionUID = 1;

    CommentItem(Folders with, Comment comment) {
        if (comment.unread()) {
            Span unread = new Span(getTranslation("papers.mention.unread"));
            unread.addClassName("tag");
            add(unread);
        }
        add(with.byline(comment.by(), comment.organisation(), comment.at(), getLocale()));
        if (comment.state() == State.SHOWN) {
            add(with.colleagues.shown(comment.text(), getLocale()));
        } else {
            Paragraph absent = new Paragraph(getTranslation("papers.comment." + comment.state()));
            absent.addClassName("muted");
            add(absent);
        }
    }
}
