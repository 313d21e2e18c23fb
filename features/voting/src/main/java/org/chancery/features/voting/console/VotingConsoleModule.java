package org.chancery.features.voting.console;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.UI;
import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.H2;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Section;
import com.vaadin.flow.component.html.Span;
import java.util.List;
import java.util.Set;
import org.chancery.console.account.CurrentUser;
import org.chancery.console.shell.ConsoleModule;
import org.chancery.console.shell.NavigationItem;
import org.chancery.console.shell.Widgets;
import org.chancery.engine.api.Actor.Role;
import org.chancery.features.voting.ElectionService.Election;

/** Adds the list of elections, shows voters and trustees what waits for them, and links a case and its tasks to their election. */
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
    public List<Component> banners() {
        return CurrentUser.actor().hasRole(Role.CLERK) ? List.of(new TrusteeTurnBanner(context)) : List.of();
    }

    @Override
    public List<Component> applicantPanels() {
        List<Election> elections = context.elections().listForVoter(CurrentUser.actor());
        Section panel = Widgets.styled(new Section(), "own-votes");
        panel.add(new H2(panel.getTranslation("elections.own")));
        elections.forEach(election -> panel.add(new Paragraph(
                new Anchor(ElectionView.path(election), election.terms().name()),
                new Span(context.describeStatus(election, UI.getCurrent().getLocale())))));
        return elections.isEmpty() ? List.of() : List.of(panel);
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
