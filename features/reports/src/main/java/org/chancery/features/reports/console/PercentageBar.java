package org.chancery.features.reports.console;

import com.vaadin.flow.component.html.Span;
import org.chancery.console.shell.StatisticsFormatter;

/** Shows a percentage with a proportional bar. */
class PercentageBar extends Span {

    PercentageBar(long part, long total) {
        addClassName("share");
        getStyle().set("--share", (total == 0 ? 0 : Math.round(100.0 * part / total)) + "%");
        setText(new StatisticsFormatter(getLocale()).percentage(part, total));
    }
}
