package org.chancery.console.modeldiff;

import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H1;
import com.vaadin.flow.router.BeforeEnterEvent;
import com.vaadin.flow.router.BeforeEnterObserver;
import com.vaadin.flow.router.QueryParameters;
import com.vaadin.flow.router.Route;
import jakarta.annotation.security.RolesAllowed;
import java.util.Optional;
import org.chancery.console.account.CurrentUser;
import org.chancery.console.shell.AbstractConsoleView;
import org.chancery.console.shell.Widgets;
import org.chancery.console.workbench.DraftTab;
import org.chancery.console.workbench.WorkbenchContext;
import org.chancery.engine.api.model.ModelRevisionRef;

/** Compares the revisions in the URL parameters {@code before} and {@code after}. The URL is a permalink. */
@Route("workbench/compare")
@RolesAllowed({"ANALYST", "ADMINISTRATOR", "AUDITOR"})
public class RevisionCompareView extends AbstractConsoleView implements BeforeEnterObserver {

    private final transient WorkbenchContext context;

    public RevisionCompareView(WorkbenchContext context) {
        super("changes.title");
        this.context = context;
        addClassNames("wide", "workbench");
    }

    @Override
    public void beforeEnter(BeforeEnterEvent event) {
        QueryParameters parameters = event.getLocation().getQueryParameters();
        Optional<ModelRevisionRef> before =
                parameters.getSingleParameter("before").map(RevisionLookup::parse);
        ModelRevisionRef after =
                RevisionLookup.parse(parameters.getSingleParameter("after").orElse(""));
        RevisionLookup revisions = new RevisionLookup(context, CurrentUser.actor(), getLocale());
        ModelDiffPanel comparison = new ModelDiffPanel(
                revisions,
                before,
                after,
                parameters.getSingleParameter("severity").orElse(""),
                severity -> severity.isEmpty()
                        ? RevisionLookup.compareUrl(before, after)
                        : RevisionLookup.compareUrl(before, after, "severity", severity));
        Anchor back = after instanceof ModelRevisionRef.DraftRevision revision
                ? new Anchor(DraftTab.TIMELINE.url(revision.draft()), t("changes.to-draft"))
                : new Anchor("workbench", t("workbench.title"));
        back.addClassName("back");
        Div name = Widgets.styled(new Div(back, new H1(t("changes.title"))), "draft-name", "compare-name");
        removeAll();
        add(name, new RevisionSelector(revisions, before, after, true, RevisionLookup::compareUrl), comparison);
    }
}
