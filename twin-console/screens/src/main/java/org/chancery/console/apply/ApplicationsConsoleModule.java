package org.chancery.console.apply;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.chancery.console.account.CurrentUser;
import org.chancery.console.account.DisplayNameResolver;
import org.chancery.console.shell.ConsoleModule;
import org.chancery.console.shell.ErrorMessages;
import org.chancery.console.shell.NavigationItem;
import org.chancery.console.shell.PortalPaths;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.node.Engine;
import org.springframework.context.annotation.Configuration;

/** Adds the counter to the menu of counter staff, and counter filings and withdrawal to the case page. */
@Configuration(proxyBeanMethods = false)
record ApplicationsConsoleModule(Engine engine, DisplayNameResolver people, ErrorMessages errors)
        implements ConsoleModule {

    @Override
    public List<NavigationItem> navigationItems() {
        NavigationItem counter = new NavigationItem(
                "counter.title", CounterView.PATH, NavigationItem.Group.WORK, "apply", Set.of(Actor.Role.CLERK));
        NavigationItem mandates = new NavigationItem(
                "mandates.title",
                PortalPaths.MANDATES,
                NavigationItem.Group.WORK,
                "people",
                Set.of(Actor.Role.APPLICANT));
        return counterClerk().isPresent() ? List.of(counter) : List.of(mandates);
    }

    /** A clerk in no other group has no tasks, so they start at the counter. */
    @Override
    public Map<Actor.Role, String> homePages() {
        return counterClerk().filter(clerk -> clerk.groups().size() == 1).isPresent()
                ? Map.of(Actor.Role.CLERK, CounterView.PATH)
                : Map.of();
    }

    @Override
    public List<ConsoleModule.CasePanel> casePanels() {
        return List.of(new CounterFilingPanel(engine.cases(), people), new WithdrawalPanel(engine.cases(), errors));
    }

    private static Optional<Actor> counterClerk() {
        return CurrentUser.find().map(user -> user.account().actor()).filter(Actor::worksAtCounter);
    }
}
