package org.chancery.features.monitors.console;

import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H2;
import java.util.List;
import org.chancery.console.account.CurrentUser;
import org.chancery.console.shell.ConsoleModule;
import org.chancery.console.shell.Widgets;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.cases.CaseService;
import org.chancery.features.alerts.AlertService.Alert;
import org.chancery.features.alerts.Audience;

/** Links a case to the alerts that opened or joined it. It is hidden unless the user may read one. */
class CaseAlertsPanel extends Div implements ConsoleModule.CasePanel {

    private final transient AlertContext context;
    private transient List<Alert> shown = List.of();

    CaseAlertsPanel(AlertContext context) {
        this.context = context;
        addClassName("case-alerts");
        setVisible(false);
    }

    @Override
    public void show(CaseService.Summary summary, boolean current) {
        show(summary.number());
    }

    void show(String caseNumber) {
        List<Alert> alerts;
        try {
            alerts = context.alerts().listByCase(CurrentUser.actor(), caseNumber).stream()
                    .filter(alert -> !alert.audience().equals(Audience.CITY))
                    .toList();
        } catch (EngineException unavailable) {
            return; // a case in another shard stays usable without the main one
        }
        if (!alerts.equals(shown)) {
            shown = alerts;
            removeAll();
            setVisible(!alerts.isEmpty());
            add(new H2(getTranslation("monitors.of-case")));
            alerts.stream()
                    .map(alert -> new AlertFormatter(context, alert))
                    .forEach(formatter -> add(Widgets.box("links", formatter.priority(), formatter.link())));
        }
    }
}
