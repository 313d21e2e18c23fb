package org.chancery.features.voting.console;

import com.vaadin.flow.component.Component;
import java.util.List;
import java.util.Set;
import org.chancery.console.shell.ConsoleModule;
import org.chancery.console.shell.NavigationItem;
import org.chancery.engine.api.Actor.Role;

/** Adds the list of elections, and links a case and its tasks to their election. */
@org.springframework.stereotype.Component
record VotingConsoleModule(VotingScreenContext context) implements ConsoleModule {

    @Override
    public List<NavigationItem> navigationItems() {
        return List.of(new NavigationItem(
                "elections.title",
                ElectionsView.ROUTE,
                NavigationItem.Group.WORK,
                "check",
                Set.of(Role.APPLICANT, Role.CLERK)));
    }

    @Override
    public List<String> stylesheets() {
        return List.of("voting.css");
    }

    @Override
    public List<CasePanel> casePanels() {
        return List.of(new ElectionLinkPanel(context));
    }

    @Override
    public List<Component> taskPanels(String caseNumber) {
        ElectionLinkPanel panel = new ElectionLinkPanel(context);
        panel.show(caseNumber);
        return panel.isVisible() ? List.of(panel) : List.of();
    }
}
