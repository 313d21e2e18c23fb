package org.chancery.features.reports;

import static org.chancery.engine.api.Actor.Role.ANALYST;
import static org.chancery.engine.api.Actor.Role.AUDITOR;
import static org.chancery.engine.api.Actor.Role.PROCESS_OPERATOR;
import static org.chancery.engine.api.Actor.Role.SUPERVISOR;

import java.util.List;
import java.util.Map;
import java.util.Set;
import org.chancery.console.shell.ConsoleModule;
import org.chancery.console.shell.NavigationItem;
import org.chancery.console.shell.NavigationItem.Group;
import org.chancery.engine.api.Actor;
import org.springframework.context.annotation.Configuration;

/** Adds the reports to the menu, and makes them the supervisors' start page. */
@Configuration(proxyBeanMethods = false)
class ReportsConsoleModule implements ConsoleModule {

    @Override
    public List<NavigationItem> navigationItems() {
        Set<Actor.Role> roles = Set.of(SUPERVISOR, ANALYST, PROCESS_OPERATOR, AUDITOR);
        return List.of(
                new NavigationItem("nav.figures", "statistics", Group.SUPERVISION, "chart", roles, -2),
                new NavigationItem("nav.heatmap", "heatmap", Group.SUPERVISION, "heat", roles, -2),
                new NavigationItem("nav.insights", "insights", Group.SUPERVISION, "search", roles, -2));
    }

    @Override
    public Map<Actor.Role, String> homePages() {
        return Map.of(SUPERVISOR, "statistics");
    }
}
