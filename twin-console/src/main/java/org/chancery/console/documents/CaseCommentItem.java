package org.chancery.console.documents;

import com.vaadin.flow.component.html.ListItem;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Span;
import org.chancery.engine.DocumentService.Comment;
import org.chancery.engine.DocumentService.State;

/** Shows one comment with its author, time and unread status. */
class CaseCommentItem extends ListItem {

    CaseCommentItem(DocumentPanelFactory context, Comment comment) {
        if (comment.unread()) {
            Span unread = new Span(getTranslation("papers.mention.unread"));
            unread.addClassName("tag");
            add(unread);
        }
        add(context.byline(comment.by(), comment.organisation(), comment.at(), getLocale()));
        if (comment.state() == State.SHOWN) {
            add(context.mentions.render(comment.text(), getLocale()));
        } else {
            Paragraph placeholder = new Paragraph(getTranslation("papers.comment." + comment.state()));
            placeholder.addClassName("muted");
            add(placeholder);
        }
    }
}
