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

/** Makes the clock of a case, with what it needs from the rest of the console. */
public record ClockPanels(
        Deadlines deadlines,
        Texts texts,
        ModelTexts models,
        OfficeTime time,
        Refusals refusals,
        LiveChanges live,
        InstantSource clock) {

    /** One that shows nothing until it is told {@linkplain ClockPanel#show which case}. */
    public ClockPanel panel() {
        return new ClockPanel(this, Optional.empty());
    }

    public ClockPanel panel(String caseNumber) {
        ClockPanel panel = panel();
        panel.show(caseNumber);
        return panel;
    }

    /** Of a task's case; a task that has only hours shows these in place of the case's days. */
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
