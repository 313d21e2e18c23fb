package org.chancery.console.inbox;

import com.vaadin.flow.component.html.H2;
import com.vaadin.flow.component.html.Section;
import com.vaadin.flow.component.html.Span;
import com.vaadin.flow.router.RouterLink;
import java.util.List;
import org.chancery.console.account.CurrentUser;
import org.chancery.console.cases.CaseView;
import org.chancery.console.shell.CaseStatusTag;
import org.chancery.console.shell.CaseWording;
import org.chancery.console.shell.DataTable;
import org.chancery.console.shell.Widgets;
import org.chancery.engine.api.cases.CaseService.Summary;
import org.chancery.engine.api.task.InboxService;

/** Lists the matching cases below the task search results, including ended cases and those at other departments. */
final class CaseSearchResults extends Section {

    private final transient InboxService inboxService;
    private final transient InboxFormatter formatter;

    CaseSearchResults(InboxService inboxService, InboxFormatter formatter) {
        this.inboxService = inboxService;
        this.formatter = formatter;
        setId("inbox-cases");
        setAriaLabel(formatter.t("inbox.cases"));
    }

    /** @param search empty if there is no search */
    void show(String search) {
        removeAll();
        setVisible(!search.isBlank());
        if (search.isBlank()) {
            return;
        }
        List<Summary> found = inboxService.searchCases(CurrentUser.actor(), search);
        add(new H2(formatter.t("inbox.cases")));
        if (found.isEmpty()) {
            add(Widgets.muted(formatter.t("inbox.cases.none")));
            return;
        }
        DataTable rows = DataTable.translated("inbox.cases", "case.number", "case.subject", "case.status");
        for (Summary one : found) {
            RouterLink number = new RouterLink(one.number(), CaseView.class, one.number());
            number.addClassName("case-number");
            rows.addRow(number, new Span(CaseWording.current().title(one, getLocale())), new CaseStatusTag(one));
        }
        add(rows);
        if (found.size() == InboxService.MAX_SEARCH_RESULTS) {
            add(Widgets.muted(formatter.t("inbox.cases.most", InboxService.MAX_SEARCH_RESULTS)));
        }
    }
}
