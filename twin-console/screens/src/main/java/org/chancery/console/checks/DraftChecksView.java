package org.chancery.console.checks;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.router.Route;
import jakarta.annotation.security.RolesAllowed;
import org.chancery.console.shell.ActionButton;
import org.chancery.console.shell.BackgroundTask;
import org.chancery.console.workbench.AbstractDraftView;
import org.chancery.console.workbench.DraftSession;
import org.chancery.console.workbench.DraftTab;
import org.chancery.console.workbench.WorkbenchContext;
import org.chancery.engine.api.EngineException;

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
        BackgroundTask.run(
                "checks",
                () -> context.workbench().checks().check(draft.actor(), draft.files()),
                result -> content.replace(waiting, new DraftFindingList(context, draft, result)),
                error -> content.replace(waiting, failure(error)));
        return content;
    }

    private Div failure(EngineException error) {
        NativeButton retry = new ActionButton(t("checks.again"), () -> tryExecute(this::reload));
        return new Div(context.errors().banner(error, getLocale()), retry);
    }
}
