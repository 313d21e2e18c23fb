package org.chancery.features.attestations.console;

import com.vaadin.flow.component.html.H2;
import com.vaadin.flow.component.html.ListItem;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Section;
import com.vaadin.flow.component.html.UnorderedList;
import java.util.List;
import org.chancery.console.account.CurrentUser;
import org.chancery.console.shell.ConsoleModule;
import org.chancery.console.shell.Widgets;
import org.chancery.engine.CaseService;
import org.chancery.features.attestations.EndorsementService;

/** Shows which peers have endorsed a case that waits for them. */
class EndorsementPanel extends Section implements ConsoleModule.CasePanel {

    private final transient EndorsementService endorsements;
    private transient List<EndorsementService.Progress> shown = List.of();

    EndorsementPanel(EndorsementService endorsements) {
        this.endorsements = endorsements;
        addClassName("endorsements");
        setVisible(false);
    }

    @Override
    public void show(CaseService.Summary summary, boolean current) {
        List<EndorsementService.Progress> steps =
                current ? endorsements.list(CurrentUser.actor(), summary.number()) : List.of();
        if (steps.equals(shown)) {
            return;
        }
        shown = steps;
        setVisible(!steps.isEmpty());
        removeAll();
        add(new H2(getTranslation("endorsing.title")));
        for (EndorsementService.Progress step : steps) {
            UnorderedList peers = new UnorderedList();
            step.peers()
                    .forEach(peer -> peers.add(new ListItem(getTranslation(
                            step.endorsed().contains(peer) ? "endorsing.given" : "endorsing.open",
                            Widgets.departmentName(this, peer)))));
            add(new Paragraph(getTranslation("endorsing.count", step.endorsed().size(), step.needed())), peers);
        }
    }
}
