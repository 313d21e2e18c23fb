package org.chancery.console.cases;

import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Span;
import java.util.List;
import java.util.stream.Stream;
import org.chancery.console.access.People;
import org.chancery.console.access.SignedIn;
import org.chancery.console.shell.ModelTexts;
import org.chancery.console.shell.OfficeTime;
import org.chancery.console.shell.Rows;
import org.chancery.engine.Actor;
import org.chancery.engine.Cases;

/** Lists the manual interventions in a case, newest first, each with its ledger entry. */
public class OperatorActs extends Div {

    private static final long serialVersionUID = 1;

    /** @param steps the case's full history */
    public OperatorActs(
            String number,
            String definitionId,
            List<Cases.Step> steps,
            ModelTexts texts,
            OfficeTime time,
            People people) {
        addClassName("operator-acts");
        List<Cases.Step> acts = steps.stream().filter(OperatorSteps::tells).toList();
        if (acts.isEmpty()) {
            add(new Paragraph(getTranslation("intervene.history.none")));
            return;
        }
        StepWords words = new StepWords(definitionId, texts, time, getLocale(), this::getTranslation);
        Rows rows = new Rows(
                getTranslation("intervene.history"),
                Stream.of("intervene.what", "intervene.who", "intervene.entry")
                        .map(this::getTranslation)
                        .toList());
        for (Cases.Step act : acts.reversed()) {
            String leaf = String.valueOf(act.leaf());
            Span when = new Span(time.second(act.at(), getLocale()));
            when.addClassName("muted");
            String who =
                    people.name(act.actor(), getLocale()).orElseGet(() -> getTranslation(people.unnamed(act.actor())));
            rows.row(
                    new Span(words.plain(act)),
                    new Div(new Div(who), when),
                    new Anchor("case/" + number + "?" + Trail.AT + "=" + leaf, getTranslation("trail.leaf", leaf)));
        }
        add(rows);
    }

    /** Returns a link to the case's intervention view, hidden from users without permission. */
    static Anchor link(String number) {
        Actor reader = SignedIn.actor();
        Anchor link = new Anchor("intervene?case=" + number);
        link.setText(link.getTranslation("intervene.title"));
        link.addClassName("action");
        link.setVisible(reader.is(Actor.Role.PROCESS_OPERATOR) || reader.is(Actor.Role.ADMINISTRATOR));
        return link;
    }
}
