package org.chancery.console.sla;

import java.time.Duration;
import java.time.InstantSource;
import java.util.Locale;
import java.util.Optional;
import org.chancery.console.shell.DateTimeFormats;
import org.chancery.console.shell.ErrorMessages;
import org.chancery.console.shell.MessageBundles;
import org.chancery.console.shell.ModelTextCache;
import org.chancery.console.shell.UiChangeBroadcaster;
import org.chancery.engine.api.sla.SlaService;
import org.chancery.engine.api.task.UserTaskService;

/** Creates legal clock panels and holds their dependencies. */
public record SlaPanelFactory(
        SlaService slaService,
        MessageBundles texts,
        ModelTextCache models,
        DateTimeFormats time,
        ErrorMessages errors,
        UiChangeBroadcaster live,
        InstantSource clock) {

    /** Creates a panel that stays empty until it is {@linkplain SlaPanel#show given a case}. */
    public SlaPanel create() {
        return new SlaPanel(this, Optional.empty());
    }

    /** Creates a panel for a task's case. A task limit measured in hours is shown instead of the case's days. */
    public SlaPanel create(UserTaskService.Task task) {
        SlaPanel panel = new SlaPanel(
                this, task.due().filter(due -> due.isBefore(task.created().plus(Duration.ofDays(1)))));
        panel.show(task.caseNumber());
        return panel;
    }

    public SlaFormatter formatter(Locale locale) {
        return new SlaFormatter(texts, time, locale);
    }
}
