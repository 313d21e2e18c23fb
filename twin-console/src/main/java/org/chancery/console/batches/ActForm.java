package org.chancery.console.batches;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H2;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.Section;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.chancery.console.shell.Facts;
import org.chancery.console.shell.Field;
import org.chancery.console.shell.Notice;
import org.chancery.engine.EngineException;
import org.chancery.engine.Operations.Ground;

/** A form for one operator action: describes its effect, asks for a reason and shows errors without losing input. */
public class ActForm extends Section {

    private static final long serialVersionUID = 1;

    private final transient Workshop workshop;
    private final H2 heading;
    private final Div problem = new Div();
    private final Div body = new Div();
    private final Div last = new Div();
    private final Field ground = Field.choice(
            "act-ground",
            getTranslation("act.ground"),
            getTranslation("act.ground.choose"),
            Stream.of(Ground.values()).map(Ground::name).toList(),
            name -> getTranslation("act.ground." + name));
    private transient Optional<Field> word = Optional.empty();
    private transient Optional<Ground> settled = Optional.empty();
    private String wanted = "";
    private String definitionId = "";

    /**
     * @param title the action's name, for the heading and the submit button
     * @param act may throw an {@link EngineException}; otherwise the form closes
     */
    public ActForm(Workshop workshop, String title, Consumer<Ground> act, Component... content) {
        this.workshop = workshop;
        addClassName("act");
        heading = new H2(title);
        heading.setId("act-title");
        heading.getElement().setAttribute("tabindex", "-1");
        getElement().setAttribute("aria-labelledby", "act-title");
        NativeButton go = Workshop.action(title, () -> send(act));
        go.addClassName("primary");
        body.add(content);
        Div buttons = new Div(go, Workshop.action(getTranslation("act.leave"), this::leave));
        add(heading, body, ground, last, problem, Workshop.styled(buttons, "links"));
    }

    /** Requires the user to type this word; for irreversible actions. */
    public ActForm confirmedBy(String typed) {
        wanted = typed;
        word = Optional.of(Field.line("act-word", getTranslation("act.word", typed), ""));
        last.add(word.get());
        return this;
    }

    /** Displays a previously chosen reason instead of asking for one. */
    ActForm on(Ground given) {
        settled = Optional.of(given);
        replace(ground, new Facts().fact(getTranslation("act.ground"), getTranslation("act.ground." + given)));
        return this;
    }

    /** Sets the process definition used to resolve element names in errors. */
    public ActForm about(String definition) {
        definitionId = definition;
        return this;
    }

    /** Replaces the container's content with this form and focuses it. Closing the form restores the focus. */
    public void openIn(Div place) {
        place.removeAll();
        place.add(this);
        heading.getElement().executeJs("window.actOpener = document.activeElement; this.focus()");
    }

    private void leave() {
        getUI().ifPresent(ui -> ui.getPage()
                .executeJs("const back = window.actOpener?.isConnected ? window.actOpener"
                        + " : Object.assign(document.querySelector('.screen'), {tabIndex: -1}); back.focus()"));
        removeFromParent();
    }

    private void send(Consumer<Ground> act) {
        problem.removeAll();
        if (settled.isEmpty() && ground.value().isEmpty()) {
            refuse(getTranslation("act.ground.missing"));
        } else if (word.filter(typed -> !typed.value().equalsIgnoreCase(wanted)).isPresent()) {
            refuse(getTranslation("act.word.missing", wanted));
        } else {
            try {
                act.accept(settled.orElseGet(() -> Ground.valueOf(ground.value())));
                leave();
            } catch (EngineException refusal) {
                tell(refusal);
            }
        }
    }

    private void tell(EngineException refusal) {
        if (refusal instanceof EngineException.InvalidInput unfit) {
            refuse(String.join(" ", workshop.refusals().problems(unfit, getLocale())));
        } else if (refusal.details().get("element") instanceof String element && !definitionId.isEmpty()) {
            refuse(workshop.refusal(refusal.code(), definitionId, element, getLocale()));
        } else {
            problem.add(workshop.refusals().notice(refusal, getLocale()));
        }
    }

    private void refuse(String text) {
        problem.add(new Notice(Notice.Kind.PROBLEM, getTranslation("act.not-done"), text));
    }
}
