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
import org.chancery.console.workbench.AbstractDraftView;
import org.chancery.console.workbench.DraftSession;
import org.chancery.console.workbench.DraftTab;
import org.chancery.console.workbench.WorkbenchContext;
import org.chancery.engine.EngineException;
import org.chancery.engine.ModelCheckService.Result;

/** Shows the errors that block a draft's release, and its warnings. The checks run in the background. */
@Route("workbench/checks")
@RolesAllowed({"ANALYST", "ADMINISTRATOR", "AUDITOR"})
public class DraftChecksView extends AbstractDraftView {

    public DraftChecksView(WorkbenchContext context) {
        super(DraftTab.CHECKS, context);
    }

    @Override
    protected Component createContent(DraftSession draft) {
        Paragraph waiting = new Paragraph(t("edit.findings.checking"));
        waiting.getElement().setAttribute("role", "status");
        Div content = new Div(waiting);
        UI ui = UI.getCurrent();
        Thread.ofVirtual().name("checks").start(() -> {
            Supplier<Component> result = runChecks(draft);
            try {
                ui.access(() -> content.replace(waiting, result.get()));
            } catch (UIDetachedException detached) {
                return; // the page was closed
            }
        });
        return content;
    }

    /** @return a supplier of the result component, to be called with the UI locked */
    private Supplier<Component> runChecks(DraftSession draft) {
        try {
            Result verdict = context.workbench().checks().check(draft.actor(), draft.files());
            return () -> new CheckResultList(context, draft, verdict);
        } catch (RuntimeException e) {
            EngineException error =
                    e instanceof EngineException engineError ? engineError : new EngineException.Failed("checks", e);
            return () -> {
                NativeButton retry = new NativeButton(t("checks.again"), click -> tryExecute(this::reload));
                retry.addClassName("action");
                return new Div(context.errors().banner(error, getLocale()), retry);
            };
        }
    }
}
