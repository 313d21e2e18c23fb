package org.chancery.console.clock;

import java.util.Locale;
import org.chancery.console.shell.LiveChanges;
import org.chancery.console.shell.ModelTexts;
import org.chancery.console.shell.OfficeTime;
import org.chancery.console.shell.Refusals;
import org.chancery.console.shell.Texts;
import org.chancery.engine.Deadlines;

/** Makes the clock of a case, with what it needs from the rest of the console. */
public record ClockPanels(
        Deadlines deadlines, Texts texts, ModelTexts models, OfficeTime time, Refusals refusals, LiveChanges live) {

    /** One that shows nothing until it is told {@linkplain ClockPanel#show which case}. */
    public ClockPanel panel() {
        return new ClockPanel(this);
    }

    public ClockPanel panel(String caseNumber) {
        ClockPanel panel = panel();
        panel.show(caseNumber);
        return panel;
    }

    public ClockWords words(Locale locale) {
        return new ClockWords(texts, time, locale);
    }
}
