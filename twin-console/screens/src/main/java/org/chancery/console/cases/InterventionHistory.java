package org.chancery.console.cases;

import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Span;
import java.util.List;
import org.chancery.console.account.CurrentUser;
import org.chancery.console.account.DisplayNameResolver;
import org.chancery.console.shell.DataTable;
import org.chancery.console.shell.DateTimeFormats;
import org.chancery.console.shell.ModelTextCache;
import org.chancery.console.shell.Widgets;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.cases.CaseService;

/** Lists the manual interventions in a case, newest first, each with its ledger entry. */
public class InterventionHistory extends Div {

    /** @param steps the case's full history */
    public InterventionHistory(
            String number,
            String definitionId,
            List<CaseService.Step> steps,
            ModelTextCache texts,
            DateTimeFormats time,
            DisplayNameResolver people) {
        addClassName("operator-acts");
        List<CaseService.Step> interventions =
                steps.stream().filter(InterventionFormatter::isIntervention).toList();
        if (interventions.isEmpty()) {
            add(new Paragraph(getTranslation("intervene.history.none")));
            return;
        }
        CaseStepFormatter formatter =
                new CaseStepFormatter(definitionId, texts, time, getLocale(), this::getTranslation);
        DataTable rows =
                DataTable.translated("intervene.history", "intervene.what", "intervene.who", "intervene.entry");
        for (CaseService.Step step : interventions.reversed()) {
            String leaf = String.valueOf(step.leaf());
            Span when = Widgets.span("muted", time.dateTimeWithSeconds(step.at(), getLocale()));
            String who = people.name(step.actor(), getLocale())
                    .orElseGet(() -> getTranslation(people.placeholderKey(step.actor())));
            rows.addRow(
                    new Span(formatter.format(step)),
                    new Div(new Div(who), when),
                    new Anchor(
                            "case/" + number + "?" + CaseHistoryList.AT_PARAMETER + "=" + leaf,
                            getTranslation("trail.leaf", leaf)));
        }
        add(rows);
    }

    /** Returns a link to the case's intervention view, hidden from users without permission. */
    static Anchor interventionLink(String number) {
        Actor user = CurrentUser.actor();
        Anchor link = new Anchor("intervene?case=" + number);
        link.setText(link.getTranslation("intervene.title"));
        link.addClassName("action");
        link.setVisible(user.hasAnyRole(Actor.Role.PROCESS_OPERATOR, Actor.Role.ADMINISTRATOR));
        return link;
    }
}
