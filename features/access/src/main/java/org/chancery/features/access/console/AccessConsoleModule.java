package org.chancery.features.access.console;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.UI;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H3;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Span;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.chancery.console.account.CurrentUser;
import org.chancery.console.page.PortalModule;
import org.chancery.console.page.PortalModule.Link;
import org.chancery.console.shell.ConsoleModule;
import org.chancery.console.shell.KeyValueList;
import org.chancery.console.shell.NavigationItem;
import org.chancery.console.shell.Widgets;
import org.chancery.engine.api.Actor.Role;
import org.chancery.engine.api.EngineException;
import org.chancery.features.access.TrackerService;
import org.springframework.context.annotation.Configuration;

/** Connects the tracker, consents, requests and vaults to the menu, the portal and the tasks of reviewers. */
@Configuration(proxyBeanMethods = false)
record AccessConsoleModule(AccessScreenContext context) implements ConsoleModule, PortalModule {

    /** Most departments can request nothing, so their clerks get no menu item. */
    @Override
    public List<NavigationItem> navigationItems() {
        List<NavigationItem> items = new ArrayList<>(List.of(
                new NavigationItem(
                        "tracker.title",
                        TrackerView.ROUTE,
                        NavigationItem.Group.PERSONAL,
                        "search",
                        Set.of(Role.APPLICANT)),
                new NavigationItem(
                        "consents.title",
                        ConsentsView.ROUTE,
                        NavigationItem.Group.PERSONAL,
                        "key",
                        Set.of(Role.APPLICANT)),
                new NavigationItem(
                        "vault.title",
                        VaultView.ROUTE,
                        NavigationItem.Group.PERSONAL,
                        "shield",
                        Set.of(Role.APPLICANT))));
        if (hasPurposes(true)) {
            items.add(new NavigationItem(
                    "vault.staff.title",
                    SharedVaultView.ROUTE,
                    NavigationItem.Group.WORK,
                    "shield",
                    Set.of(Role.CLERK, Role.SUPERVISOR)));
        }
        if (hasPurposes(false)) {
            items.add(new NavigationItem(
                    "requests.title",
                    DataRequestView.ROUTE,
                    NavigationItem.Group.WORK,
                    "search",
                    Set.of(Role.CLERK, Role.SUPERVISOR)));
        }
        return items;
    }

    @Override
    public List<String> stylesheets() {
        return List.of("vault.css");
    }

    private boolean hasPurposes(boolean vault) {
        try {
            return CurrentUser.find()
                    .map(user -> context.consents().listPurposes(user.account().actor()).stream()
                            .anyMatch(purpose -> purpose.vault() == vault))
                    .orElse(true);
        } catch (EngineException unavailable) {
            return false; // the page header reports the outage
        }
    }

    @Override
    public List<Link> checkLinks() {
        return List.of(new Link("tracker.title", TrackerView.ROUTE));
    }

    @Override
    public List<Component> taskPanels(String caseNumber) {
        try {
            return context.tracker().findByCase(CurrentUser.actor(), caseNumber).map(this::describe).stream()
                    .toList();
        } catch (EngineException unavailable) {
            return List.of(); // a task in another shard stays usable without the main one
        }
    }

    private Component describe(TrackerService.Details details) {
        Div panel = Widgets.box("access-review");
        Locale locale = UI.getCurrent().getLocale();
        AccessFormatter formatter = context.formatter(details.entry().definitionIds(), locale);
        KeyValueList facts = new TrackerEntryFacts(context, details.entry(), formatter);
        if (!details.reader().isEmpty()) {
            facts.addItem(
                    panel.getTranslation("tracker.reader"),
                    context.people()
                            .name(details.reader(), locale)
                            .orElseGet(
                                    () -> panel.getTranslation(context.people().placeholderKey(details.reader()))));
        }
        if (details.entry().caseNumber().isEmpty() && !details.caseNumber().isEmpty()) {
            facts.addItem(panel.getTranslation("tracker.case"), details.caseNumber());
        }
        if (!details.justification().isEmpty()) {
            Span justification = new Span(details.justification());
            justification.getElement().setAttribute("translate", "no");
            facts.addItem(panel.getTranslation("tracker.justification"), justification);
        }
        panel.add(
                new H3(panel.getTranslation("tracker.review")),
                new Paragraph(formatter.action(details.entry())),
                facts);
        return panel;
    }
}
