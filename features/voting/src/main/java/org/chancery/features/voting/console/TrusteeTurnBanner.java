package org.chancery.features.voting.console;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.Paragraph;
import java.util.List;
import org.chancery.console.account.CurrentUser;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.EngineException;
import org.chancery.features.voting.ElectionService.Turn;

/** Tells a trustee on every page that a round waits for them, and until when. */
class TrusteeTurnBanner extends Div {

    private final transient VotingScreenContext context;
    private final transient Actor user = CurrentUser.actor();
    private transient List<Turn> shown = List.of();

    TrusteeTurnBanner(VotingScreenContext context) {
        this.context = context;
        addClassName("trustee-turns");
        getElement().setAttribute("role", "status");
        refresh();
        context.changes().subscribe(this, this::refresh);
    }

    private void refresh() {
        List<Turn> turns;
        try {
            turns = context.elections().listTurns(user);
        } catch (EngineException unavailable) {
            return; // the next change tries again
        }
        if (!turns.equals(shown)) {
            shown = turns;
            removeAll();
            turns.forEach(turn -> add(describe(turn)));
        }
    }

    private Component describe(Turn turn) {
        Paragraph line = new Paragraph(new Anchor(
                ElectionView.path(turn.election()),
                getTranslation(
                        "trustee.turn", turn.election().terms().name(), getTranslation("trustee." + turn.round()))));
        turn.due()
                .ifPresent(due -> line.add(
                        " " + getTranslation("trustee.due", context.time().dateTime(due, getLocale()))));
        return line;
    }
}
