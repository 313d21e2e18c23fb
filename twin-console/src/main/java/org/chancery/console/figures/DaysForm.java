package org.chancery.console.figures;

import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.Paragraph;
import java.time.Instant;
import java.util.function.Consumer;
import org.chancery.console.shell.Field;
import org.chancery.console.shell.OfficeTime;

/** A form for choosing a custom period by its first and last day. */
class DaysForm extends Div {

    private static final long serialVersionUID = 1;

    DaysForm(Range shown, OfficeTime time, Consumer<Range> chosen) {
        addClassName("figure-days");
        Field first = day("first", shown.period().from(), time);
        Field last = day("last", shown.period().until().minusMillis(1), time);
        Paragraph problem = new Paragraph();
        problem.getElement().setAttribute("role", "alert");
        NativeButton show = new NativeButton(
                getTranslation("figures.days.show"),
                click -> Range.days(first.value() + ".." + last.value(), time.zone())
                        .ifPresentOrElse(chosen, () -> problem.setText(getTranslation("figures.days.wrong"))));
        show.setId("days-show");
        show.addClassName("action");
        add(first, last, show, problem);
    }

    private Field day(String which, Instant at, OfficeTime time) {
        Field field = Field.line("day-" + which, getTranslation("figures.days." + which), "");
        field.control().setAttribute("type", "date");
        field.set(time.date(at).toString());
        return field;
    }
}
