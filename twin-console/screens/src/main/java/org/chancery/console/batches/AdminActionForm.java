package org.chancery.console.batches;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H2;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.Section;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.chancery.console.shell.ActionButton;
import org.chancery.console.shell.KeyValueList;
import org.chancery.console.shell.LabelledField;
import org.chancery.console.shell.MessageBanner;
import org.chancery.console.shell.Widgets;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.admin.ProcessAdminService.Reason;

/** A form for one operator action: describes its effect, asks for a reason and shows errors without losing input. */
public class AdminActionForm extends Section {

    private final transient ProcessAdminContext context;
    private final H2 heading;
    private final Div problem = new Div();
    private final Div body = new Div();
    private final Div confirmationArea = new Div();
    private final LabelledField reason = LabelledField.select(
            "act-ground",
            getTranslation("act.ground"),
            getTranslation("act.ground.choose"),
            Stream.of(Reason.values()).map(Reason::name).toList(),
            name -> getTranslation("act.ground." + name));
    private transient Optional<LabelledField> confirmationField = Optional.empty();
    private transient Optional<Reason> fixedReason = Optional.empty();
    private String confirmationWord = "";
    private String definitionId = "";

    /**
     * @param title the action's name, for the heading and the submit button
     * @param action may throw an {@link EngineException}; otherwise the form closes
     */
    public AdminActionForm(ProcessAdminContext context, String title, Consumer<Reason> action, Component... content) {
        this.context = context;
        addClassName("act");
        heading = new H2(title);
        heading.setId("act-title");
        heading.getElement().setAttribute("tabindex", "-1");
        getElement().setAttribute("aria-labelledby", "act-title");
        NativeButton submit = new ActionButton(title, () -> submit(action)).primary();
        body.add(content);
        Div buttons = new Div(submit, new ActionButton(getTranslation("act.leave"), this::close));
        add(heading, body, reason, confirmationArea, problem, Widgets.styled(buttons, "links"));
    }

    /** Requires the user to type this word; for irreversible actions. */
    public AdminActionForm withConfirmation(String typed) {
        confirmationWord = typed;
        confirmationField = Optional.of(LabelledField.textInput("act-word", getTranslation("act.word", typed), ""));
        confirmationArea.add(confirmationField.get());
        return this;
    }

    /** Displays a previously chosen reason instead of asking for one. */
    AdminActionForm withReason(Reason given) {
        fixedReason = Optional.of(given);
        replace(
                reason,
                new KeyValueList().addItem(getTranslation("act.ground"), getTranslation("act.ground." + given)));
        return this;
    }

    /** Sets the process definition used to resolve element names in errors. */
    public AdminActionForm forDefinition(String definition) {
        definitionId = definition;
        return this;
    }

    /** Replaces the container's content with this form and focuses it. Closing the form restores the focus. */
    public void openIn(Div container) {
        container.removeAll();
        container.add(this);
        heading.getElement().executeJs("window.actOpener = document.activeElement; this.focus()");
    }

    private void close() {
        getUI().ifPresent(ui -> ui.getPage()
                .executeJs("const back = window.actOpener?.isConnected ? window.actOpener"
                        + " : Object.assign(document.querySelector('.screen'), {tabIndex: -1}); back.focus()"));
        removeFromParent();
    }

    private void submit(Consumer<Reason> action) {
        problem.removeAll();
        if (fixedReason.isEmpty() && reason.value().isEmpty()) {
            showError(getTranslation("act.ground.missing"));
        } else if (confirmationField
                .filter(typed -> !typed.value().equalsIgnoreCase(confirmationWord))
                .isPresent()) {
            showError(getTranslation("act.word.missing", confirmationWord));
        } else {
            try {
                action.accept(fixedReason.orElseGet(() -> Reason.valueOf(reason.value())));
                close();
            } catch (EngineException error) {
                showException(error);
            }
        }
    }

    private void showException(EngineException error) {
        if (error instanceof EngineException.InvalidInput invalid) {
            showError(String.join(" ", context.errors().problems(invalid, getLocale())));
        } else if (error.details().get("element") instanceof String element && !definitionId.isEmpty()) {
            showError(context.errorMessage(error.code(), definitionId, element, getLocale()));
        } else {
            problem.add(context.errors().banner(error, getLocale()));
        }
    }

    private void showError(String text) {
        problem.add(MessageBanner.problem(getTranslation("act.not-done"), text));
    }
}
