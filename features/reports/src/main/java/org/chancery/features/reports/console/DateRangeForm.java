package org.chancery.features.reports.console;

import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.Paragraph;
import java.time.Instant;
import java.util.function.Consumer;
import org.chancery.console.shell.ActionButton;
import org.chancery.console.shell.DateTimeFormats;
import org.chancery.console.shell.LabelledField;

/** A form for choosing a custom period by its first and last day. */
class DateRangeForm extends Div {

    DateRangeForm(ReportRange initial, DateTimeFormats time, Consumer<ReportRange> onSelect) {
        addClassName("figure-days");
        LabelledField first = dateField("first", initial.period().from(), time);
        LabelledField last = dateField("last", initial.period().until().minusMillis(1), time);
        Paragraph problem = new Paragraph();
        problem.getElement().setAttribute("role", "alert");
        NativeButton show = new ActionButton(
                "days-show",
                getTranslation("figures.days.show"),
                () -> ReportRange.parseDays(first.value() + ".." + last.value(), time.zone())
                        .ifPresentOrElse(onSelect, () -> problem.setText(getTranslation("figures.days.wrong"))));
        add(first, last, show, problem);
    }

    private LabelledField dateField(String name, Instant at, DateTimeFormats time) {
        LabelledField field = LabelledField.textInput("day-" + name, getTranslation("figures.days." + name), "");
        field.inputElement().setAttribute("type", "date");
        field.setValue(time.toLocalDate(at).toString());
        return field;
    }
}
