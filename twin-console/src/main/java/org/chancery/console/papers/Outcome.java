package org.chancery.console.papers;

import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.Paragraph;
import java.util.Optional;
import org.chancery.console.shell.Refusals;
import org.chancery.engine.EngineException;

/** Shows the result of the last action in a section of the page, and announces it to screen readers. */
class Outcome extends Div {

    private static final long serialVersionUID = 1;

    private final transient Refusals refusals;
    private final Paragraph done = new Paragraph();
    private final Div problem = new Div();

    Outcome(Refusals refusals) {
        this.refusals = refusals;
        addClassName("outcome");
        getElement().setAttribute("tabindex", "-1");
        done.getElement().setAttribute("role", "status");
        add(done, problem);
    }

    /** Runs a command and returns its error, or empty on success. Does not need the UI lock. */
    static Optional<EngineException> refusalOf(Runnable act) {
        try {
            act.run();
            return Optional.empty();
        } catch (EngineException refusal) {
            return Optional.of(refusal);
        }
    }

    /** @return whether the action succeeded */
    boolean of(Runnable act, String said) {
        return tell(refusalOf(act), said);
    }

    /** Runs an action that removes its own button, then takes the focus, which would otherwise be lost. */
    void instead(Runnable act, String said) {
        of(act, said);
        getElement().callJsFunction("focus");
    }

    boolean tell(Optional<EngineException> refusal, String said) {
        problem.removeAll();
        done.setText(refusal.isEmpty() ? said : "");
        refusal.ifPresent(why -> problem.add(refusals.notice(why, getLocale())));
        return refusal.isEmpty();
    }
}
