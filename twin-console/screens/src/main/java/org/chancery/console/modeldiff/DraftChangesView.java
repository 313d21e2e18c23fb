package org.chancery.console.modeldiff;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.router.Route;
import jakarta.annotation.security.RolesAllowed;
import java.util.Optional;
import java.util.stream.Stream;
import org.chancery.console.workbench.AbstractDraftView;
import org.chancery.console.workbench.DraftSession;
import org.chancery.console.workbench.DraftTab;
import org.chancery.console.workbench.WorkbenchContext;
import org.chancery.engine.api.model.ModelRevisionRef;

/** Compares a draft with its base, or with the revision in the URL parameter {@code before}. */
@Route("workbench/changes")
@RolesAllowed({"ANALYST", "ADMINISTRATOR", "AUDITOR"})
public class DraftChangesView extends AbstractDraftView {

    public DraftChangesView(WorkbenchContext context) {
        super(DraftTab.CHANGES, context);
    }

    @Override
    protected Component createContent(DraftSession draft) {
        RevisionLookup revisions = new RevisionLookup(context, draft.actor(), getLocale());
        Optional<ModelRevisionRef> before = parameter("before")
                .map(RevisionLookup::parse)
                .or(() -> draft.draft().base());
        ModelRevisionRef after = draft.draft().latestRevision();
        return new Div(
                new RevisionSelector(revisions, before, after, false, (from, to) -> url(draft, from, "")),
                new ModelDiffPanel(
                        revisions,
                        before,
                        after,
                        parameter("severity").orElse(""),
                        severity -> url(draft, before, severity)));
    }

    private static String url(DraftSession draft, Optional<ModelRevisionRef> before, String severity) {
        Stream<String> earlier = before.stream().flatMap(revision -> Stream.of("before", revision.text()));
        Stream<String> filter = severity.isEmpty() ? Stream.empty() : Stream.of("severity", severity);
        return DraftTab.CHANGES.url(draft.id(), Stream.concat(earlier, filter).toArray(String[]::new));
    }
}
