package org.chancery.console.release;

import com.vaadin.flow.component.html.H2;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Section;
import com.vaadin.flow.component.html.Span;
import java.util.List;
import org.chancery.console.shell.DataTable;
import org.chancery.console.shell.Widgets;
import org.chancery.console.workbench.ReleaseFormatter;
import org.chancery.console.workbench.WorkbenchContext;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.workbench.ReleaseService.DeniedAttempt;

/** Lists the rejected attempts to change an active model. */
class RejectedDeploymentsPanel extends Section {

    RejectedDeploymentsPanel(WorkbenchContext context, Actor user) {
        setId("refused-attempts");
        add(new H2(getTranslation("attempts.title")), Widgets.muted(getTranslation("attempts.lead")));
        List<DeniedAttempt> attempts = context.workbench().releases().deniedAttempts(user);
        if (attempts.isEmpty()) {
            add(new Paragraph(getTranslation("attempts.none")));
            return;
        }
        ReleaseFormatter formatter = new ReleaseFormatter(context, getLocale());
        DataTable rows =
                DataTable.translated("attempts.title", "enact.when", "enact.who", "attempts.way", "enact.receipt");
        for (DeniedAttempt attempt : attempts) {
            rows.addRow(
                            new Span(context.time().dateTimeWithSeconds(attempt.at(), getLocale())),
                            new Span(attempt.by()
                                    .map(person -> context.personName(person, getLocale()))
                                    .orElse("–")),
                            new Span(getTranslation("attempts.way." + attempt.entryPoint())),
                            formatter.receiptLink(attempt.leaf()))
                    .getElement()
                    .setAttribute("data-way", attempt.entryPoint().name());
        }
        add(rows);
    }
}
