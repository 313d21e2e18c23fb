package org.chancery.console.papers;

import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.Paragraph;
import java.util.Optional;
import org.chancery.console.shell.Refusals;
import org.chancery.engine.EngineException;

/** What became of the last thing that was done in a part of the page; it is read aloud. */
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

    /** Does something that has to be recorded; empty if it was done. Needs no lock on the page. */
    static Optional<EngineException> refusalOf(Runnable act) {
        try {
            act.run();
            return Optional.empty();
        } catch (EngineException refusal) {
            return Optional.of(refusal);
        }
    }

    /** @return whether it was done */
    boolean of(Runnable act, String said) {
        return tell(refusalOf(act), said);
    }

    /** For an act whose button goes with it: the focus would be lost. */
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
