package org.chancery.console.clock;

import java.time.Duration;
import java.time.InstantSource;
import java.util.Locale;
import java.util.Optional;
import org.chancery.console.shell.LiveChanges;
import org.chancery.console.shell.ModelTexts;
import org.chancery.console.shell.OfficeTime;
import org.chancery.console.shell.Refusals;
import org.chancery.console.shell.Texts;
import org.chancery.engine.Deadlines;
import org.chancery.engine.Tasks;

/** Creates legal clock panels and holds their dependencies. */
public record ClockPanels(
        Deadlines deadlines,
        Texts texts,
        ModelTexts models,
        OfficeTime time,
        Refusals refusals,
        LiveChanges live,
        InstantSource clock) {

    /** Creates a panel that stays empty until it is {@linkplain ClockPanel#show given a case}. */
    public ClockPanel panel() {
        return new ClockPanel(this, Optional.empty());
    }

    public ClockPanel panel(String caseNumber) {
        ClockPanel panel = panel();
        panel.show(caseNumber);
        return panel;
    }

    /** Creates a panel for a task's case. A task limit measured in hours is shown instead of the case's days. */
    public ClockPanel panel(Tasks.Task task) {
        ClockPanel panel = new ClockPanel(
                this, task.due().filter(due -> due.isBefore(task.created().plus(Duration.ofDays(1)))));
        panel.show(task.caseNumber());
        return panel;
    }

    public ClockWords words(Locale locale) {
        return new ClockWords(texts, time, locale);
    }
}
