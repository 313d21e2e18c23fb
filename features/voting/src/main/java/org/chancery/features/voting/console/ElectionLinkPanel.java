package org.chancery.features.voting.console;

import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.H2;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Section;
import java.util.Optional;
import org.chancery.console.account.CurrentUser;
import org.chancery.console.shell.ConsoleModule;
import org.chancery.engine.api.Actor.Role;
import org.chancery.engine.api.cases.CaseService;
import org.chancery.features.voting.ElectionService.Election;
import org.chancery.features.voting.ElectionService.Phase;

/** Shows the phase of a case's election. */
class ElectionLinkPanel extends Section implements ConsoleModule.CasePanel {

    private final transient VotingScreenContext context;
    private transient Optional<Election> shown = Optional.empty();

    ElectionLinkPanel(VotingScreenContext context) {
        this.context = context;
        setVisible(false);
    }

    @Override
    public void show(CaseService.Summary summary, boolean current) {
        show(summary.number());
        setVisible(current && shown.isPresent());
    }

    void show(String caseNumber) {
        Optional<Election> election = context.elections().findByCase(caseNumber);
        if (election.isPresent() && !election.equals(shown)) {
            removeAll();
            add(
                    new H2(getTranslation("election.phase." + election.get().phase())),
                    new Paragraph(new Anchor(ElectionView.path(election.get()), getTranslation("election.open"))));
            if (election.get().phase() == Phase.CLOSED && CurrentUser.actor().hasRole(Role.CLERK)) {
                add(new Paragraph(getTranslation(
                        "paper.count",
                        election.get().paperVoters(),
                        election.get().confirmedVoters())));
            }
        }
        shown = election;
        setVisible(election.isPresent());
    }
}
