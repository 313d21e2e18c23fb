package org.chancery.console.checks;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.UI;
import com.vaadin.flow.component.UIDetachedException;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.router.Route;
import jakarta.annotation.security.RolesAllowed;
import java.util.function.Supplier;
import org.chancery.console.workbench.Bench;
import org.chancery.console.workbench.DraftScreen;
import org.chancery.console.workbench.OpenDraft;
import org.chancery.console.workbench.Tab;
import org.chancery.engine.Checks.Verdict;
import org.chancery.engine.EngineException;

/** Shows the errors that block a draft's release, and its warnings. The checks run in the background. */
@Route("workbench/checks")
@RolesAllowed({"ANALYST", "ADMINISTRATOR", "AUDITOR"})
public class ChecksView extends DraftScreen {

    private static final long serialVersionUID = 1;

    public ChecksView(Bench bench) {
        super(Tab.CHECKS, bench);
    }

    @Override
    protected Component content(OpenDraft draft) {
        Paragraph waiting = new Paragraph(t("edit.findings.checking"));
        waiting.getElement().setAttribute("role", "status");
        Div content = new Div(waiting);
        UI page = UI.getCurrent();
        Thread.ofVirtual().name("checks").start(() -> {
            Supplier<Component> answer = checked(draft);
            try {
                page.access(() -> content.replace(waiting, answer.get()));
            } catch (UIDetachedException gone) {
                return; // the page was closed
            }
        });
        return content;
    }

    /** @return a supplier of the result component, to be called with the UI locked */
    private Supplier<Component> checked(OpenDraft draft) {
        try {
            Verdict verdict = bench.workbench().checks().of(draft.actor(), draft.files());
            return () -> new VerdictList(bench, draft, verdict);
        } catch (RuntimeException e) {
            EngineException refusal = e instanceof EngineException own ? own : new EngineException.Failed("checks", e);
            return () -> {
                NativeButton again = new NativeButton(t("checks.again"), click -> attempt(this::show));
                again.addClassName("action");
                return new Div(bench.refusals().notice(refusal, getLocale()), again);
            };
        }
    }
}
