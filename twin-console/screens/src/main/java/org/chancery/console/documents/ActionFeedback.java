package org.chancery.console.documents;

import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.Paragraph;
import java.util.Optional;
import org.chancery.console.shell.ErrorMessages;
import org.chancery.engine.api.EngineException;

/** Shows the result of the last action in a section of the page, and announces it to screen readers. */
class ActionFeedback extends Div {

    private final transient ErrorMessages errors;
    private final Paragraph success = new Paragraph();
    private final Div problem = new Div();

    ActionFeedback(ErrorMessages errors) {
        this.errors = errors;
        addClassName("outcome");
        getElement().setAttribute("tabindex", "-1");
        success.getElement().setAttribute("role", "status");
        add(success, problem);
    }

    /** Runs a command and returns its error, or empty on success. Does not need the UI lock. */
    static Optional<EngineException> catchError(Runnable action) {
        try {
            action.run();
            return Optional.empty();
        } catch (EngineException error) {
            return Optional.of(error);
        }
    }

    /** @return whether the action succeeded */
    boolean run(Runnable action, String successMessage) {
        return showResult(catchError(action), successMessage);
    }

    /** Runs an action that removes its own button, then takes the focus, which would otherwise be lost. */
    void runAndFocus(Runnable action, String successMessage) {
        run(action, successMessage);
        getElement().callJsFunction("focus");
    }

    boolean showResult(Optional<EngineException> error, String successMessage) {
        problem.removeAll();
        success.setText(error.isEmpty() ? successMessage : "");
        error.ifPresent(cause -> problem.add(errors.banner(cause, getLocale())));
        return error.isEmpty();
    }
}
