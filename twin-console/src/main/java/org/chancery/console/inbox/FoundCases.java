package org.chancery.console.inbox;

import com.vaadin.flow.component.html.H2;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Section;
import com.vaadin.flow.component.html.Span;
import com.vaadin.flow.router.RouterLink;
import java.util.List;
import org.chancery.console.access.SignedIn;
import org.chancery.console.cases.CaseView;
import org.chancery.console.cases.StatusTag;
import org.chancery.console.shell.Rows;
import org.chancery.engine.Cases.Summary;
import org.chancery.engine.Inboxes;

/** Lists the matching cases below the task search results, including ended cases and those at other departments. */
final class FoundCases extends Section {

    private static final long serialVersionUID = 1;

    private final transient Inboxes inboxes;
    private final transient InboxWords words;

    FoundCases(Inboxes inboxes, InboxWords words) {
        this.inboxes = inboxes;
        this.words = words;
        setId("inbox-cases");
        setAriaLabel(words.t("inbox.cases"));
    }

    /** @param search empty if there is no search */
    void show(String search) {
        removeAll();
        setVisible(!search.isBlank());
        if (search.isBlank()) {
            return;
        }
        List<Summary> found = inboxes.cases(SignedIn.actor(), search);
        add(new H2(words.t("inbox.cases")));
        if (found.isEmpty()) {
            add(note(words.t("inbox.cases.none")));
            return;
        }
        Rows rows = new Rows(
                words.t("inbox.cases"),
                List.of(words.t("case.number"), words.t("case.subject"), words.t("case.status")));
        for (Summary one : found) {
            RouterLink number = new RouterLink(one.number(), CaseView.class, one.number());
            number.addClassName("case-number");
            rows.row(number, new Span(one.title()), new StatusTag(one));
        }
        add(rows);
        if (found.size() == Inboxes.MOST_FOUND) {
            add(note(words.t("inbox.cases.most", Inboxes.MOST_FOUND)));
        }
    }

    private static Paragraph note(String text) {
        Paragraph note = new Paragraph(text);
        note.addClassName("muted");
        return note;
    }
}
