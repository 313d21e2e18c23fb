package org.chancery.console.intervention;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.UI;
import com.vaadin.flow.component.html.Code;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Span;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.chancery.console.access.SignedIn;
import org.chancery.console.batches.ActForm;
import org.chancery.console.batches.Workshop;
import org.chancery.console.shell.Facts;
import org.chancery.console.shell.Field;
import org.chancery.console.shell.Ticks;
import org.chancery.engine.Operations;
import org.chancery.engine.Operations.Course;
import org.chancery.engine.Operations.Ground;
import org.chancery.engine.Operations.Incident;
import org.chancery.engine.Operations.Move;
import org.chancery.engine.Operations.Variable;

/**
 * Opens the forms for intervening in a case. Each is based on the case state that was displayed.
 *
 * @param place the container for the open form
 * @param done runs after a successful action
 */
record CaseActs(Workshop workshop, String number, Course course, Div place, Runnable done) {

    void retry(Incident incident) {
        open(
                t("act.retry.of", number),
                ground -> operations().retry(SignedIn.actor(), incident.id(), ground),
                new Paragraph(t("batch.effect.RETRY")));
    }

    void edit(Variable variable) {
        Field after = Field.line("value-after", t("intervene.after"), t("intervene.after.hint"));
        open(
                t("intervene.correct.of", variable.name()),
                ground -> operations()
                        .edit(SignedIn.actor(), number, variable.name(), variable.value(), after.value(), ground),
                new Facts()
                        .fact(t("intervene.before"), new Code(variable.value().isEmpty() ? "–" : variable.value())),
                after);
    }

    void move() {
        Span after = new Span(names(course.tokens()));
        after.getElement().setAttribute("role", "status");
        Ticks cancel = new Ticks(t("intervene.cancel"), course.tokens(), this::name);
        Ticks begin = new Ticks(t("intervene.begin"), course.targets(), this::name);
        Runnable preview = () -> after.setText(names(Stream.concat(
                        course.tokens().stream()
                                .filter(token -> !cancel.ticked().contains(token)),
                        begin.ticked().stream())
                .toList()));
        cancel.onChange(preview);
        begin.onChange(preview);
        open(
                t("intervene.move"),
                ground -> operations()
                        .modify(
                                SignedIn.actor(),
                                number,
                                new Move(course.tokens(), cancel.ticked(), begin.ticked()),
                                ground),
                new Paragraph(t("intervene.move.text")),
                Workshop.styled(new Div(cancel, begin), "side-by-side"),
                new Facts().fact(t("intervene.before"), names(course.tokens())).fact(t("intervene.after"), after),
                deviation());
    }

    void restart() {
        open(
                t("intervene.restart"),
                ground -> operations().restart(SignedIn.actor(), number, course.tokens(), ground),
                new Paragraph(t("intervene.restart.text", names(course.tokens()))),
                deviation());
    }

    void suspend() {
        boolean halt = !course.suspended();
        open(
                t(halt ? "intervene.suspend" : "intervene.resume"),
                ground -> operations().suspend(SignedIn.actor(), number, halt, ground),
                new Paragraph(t(halt ? "batch.effect.SUSPEND" : "batch.effect.RESUME")));
    }

    private Paragraph deviation() {
        return Workshop.styled(new Paragraph(t("intervene.deviation")), "inset");
    }

    private void open(String title, Consumer<Ground> act, Component... content) {
        new ActForm(workshop, title, act.andThen(ground -> done.run()), content)
                .about(course.definitionId())
                .openIn(place);
    }

    String names(List<String> elements) {
        return elements.isEmpty()
                ? "–"
                : elements.stream().distinct().map(this::name).collect(Collectors.joining(t("list.and")));
    }

    private String name(String element) {
        return workshop.element(course.definitionId(), element, UI.getCurrent().getLocale());
    }

    private Operations operations() {
        return workshop.operations();
    }

    private String t(String key, Object... parameters) {
        return place.getTranslation(key, parameters);
    }
}
