package org.chancery.demo.office;

import com.vaadin.flow.component.UI;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.NativeDetails;
import com.vaadin.flow.component.html.Paragraph;
import java.time.Duration;
import java.time.LocalDateTime;
import java.time.format.DateTimeParseException;
import java.time.temporal.ChronoUnit;
import org.chancery.console.shell.DateTimeFormats;
import org.chancery.console.shell.FeedbackArea;
import org.chancery.console.shell.LabelledField;
import org.chancery.console.shell.MessageBanner;
import org.chancery.console.shell.Widgets;

/** Shows the demo's time in the header, and lets anyone move it forwards. */
final class DemoClockControl extends Div {

    /** Keeps a mistyped year from ending every case. */
    private static final Duration MAX_JUMP = Duration.ofDays(120);

    private final transient DemoHistory history;
    private final transient DemoTimeline timeline;
    private final FeedbackArea feedback = new FeedbackArea();

    DemoClockControl(DemoHistory history) {
        this.history = history;
        this.timeline = history.timeline();
        addClassName("demo-clock");
        LocalDateTime now = LocalDateTime.ofInstant(timeline.clock().instant(), timeline.zone());
        LabelledField target = LabelledField.textInput("demo-clock-target", getTranslation("demo.clock.target"), "");
        target.inputElement()
                .setAttribute("type", "datetime-local")
                .setAttribute("min", now.truncatedTo(ChronoUnit.MINUTES).toString());
        Div jumps = Widgets.box(
                "links",
                button("demo.clock.hour", () -> advanceBy(Duration.ofHours(1))),
                button("demo.clock.day", () -> advanceBy(Duration.ofDays(1))),
                button("demo.clock.week", () -> advanceBy(Duration.ofDays(7))));
        Div panel = Widgets.box(
                "demo-clock-panel",
                new Paragraph(getTranslation(
                        "demo.clock.now",
                        new DateTimeFormats(timeline.zone())
                                .dateTime(timeline.clock().instant(), getLocale()))),
                feedback,
                jumps,
                target,
                button("demo.clock.move", () -> advanceTo(target.value())));
        NativeDetails details = new NativeDetails(getTranslation("demo.clock"), panel);
        details.getSummary().addClassName("bare");
        add(details);
    }

    private NativeButton button(String key, Runnable action) {
        return Widgets.styled(new NativeButton(getTranslation(key), click -> action.run()), "action");
    }

    private void advanceTo(String typed) {
        try {
            advanceBy(Duration.between(
                    timeline.clock().instant(), LocalDateTime.parse(typed).atZone(timeline.zone())));
        } catch (DateTimeParseException incomplete) {
            showProblem();
        }
    }

    private void advanceBy(Duration time) {
        if (!time.isPositive()
                || time.compareTo(MAX_JUMP) > 0
                || timeline.clock().isInThePast()) {
            showProblem();
            return;
        }
        history.advanceTo(timeline.clock().instant().plus(time));
        UI.getCurrent().getPage().reload();
    }

    private void showProblem() {
        feedback.show(MessageBanner.problem(
                getTranslation("demo.clock.refused"), getTranslation("demo.clock.refused.text", MAX_JUMP.toDays())));
    }
}
