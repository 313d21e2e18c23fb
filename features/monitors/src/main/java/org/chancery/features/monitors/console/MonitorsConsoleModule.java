package org.chancery.features.monitors.console;

import com.vaadin.flow.component.Component;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.chancery.console.account.CurrentUser;
import org.chancery.console.account.DisplayNameResolver;
import org.chancery.console.shell.ConsoleModule;
import org.chancery.console.shell.DateTimeFormats;
import org.chancery.console.shell.ErrorMessages;
import org.chancery.console.shell.ModelTextCache;
import org.chancery.console.shell.NavigationItem;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.Actor.Role;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.model.ModelFiles;
import org.chancery.engine.api.node.Engine;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** Connects monitors to the console: the menu, the alerts of a case, and the workbench's backtest. */
@Configuration(proxyBeanMethods = false)
class MonitorsConsoleModule implements ConsoleModule {

    private final Engine engine;
    private final ModelTextCache models;
    private final ErrorMessages errors;
    private final DateTimeFormats time;
    private final DisplayNameResolver people;

    MonitorsConsoleModule(
            Engine engine,
            ModelTextCache models,
            ErrorMessages errors,
            DateTimeFormats time,
            DisplayNameResolver people) {
        this.engine = engine;
        this.models = models;
        this.errors = errors;
        this.time = time;
        this.people = people;
    }

    @Bean
    AlertContext alertContext() {
        return new AlertContext(engine, models, errors, time, people);
    }

    /** Most departments have no monitors, so their clerks get no menu item. */
    @Override
    public List<NavigationItem> navigationItems() {
        return CurrentUser.find()
                        .filter(user -> !hasMonitors(user.account().actor()))
                        .isPresent()
                ? List.of()
                : List.of(new NavigationItem(
                        "monitors.title",
                        AlertQueueView.ROUTE,
                        NavigationItem.Group.WORK,
                        "warning",
                        Set.of(Role.CLERK, Role.SUPERVISOR, Role.AUDITOR)));
    }

    private boolean hasMonitors(Actor user) {
        try {
            return alertContext().monitors().hasMonitors(user);
        } catch (EngineException unavailable) {
            return false; // the page header reports the outage
        }
    }

    @Override
    public List<String> stylesheets() {
        return List.of("monitors.css");
    }

    @Override
    public List<CasePanel> casePanels() {
        return List.of(new CaseAlertsPanel(alertContext()));
    }

    @Override
    public List<Component> taskPanels(String caseNumber) {
        CaseAlertsPanel panel = new CaseAlertsPanel(alertContext());
        panel.show(caseNumber);
        return List.of(panel);
    }

    @Override
    public List<Component> backtestPanels(ModelFiles draft, Map<String, String> draftTexts) {
        return draft.filterBySuffix(".monitor").isEmpty()
                ? List.of()
                : List.of(new MonitorBacktestPanel(alertContext(), draft, draftTexts));
    }
}
