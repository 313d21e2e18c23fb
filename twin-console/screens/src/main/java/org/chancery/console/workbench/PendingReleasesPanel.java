package org.chancery.console.workbench;

import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H2;
import com.vaadin.flow.component.html.Section;
import com.vaadin.flow.component.html.Span;
import java.util.List;
import org.chancery.console.account.CurrentUser;
import org.chancery.console.shell.ActionButton;
import org.chancery.console.shell.ConsoleNavigator;
import org.chancery.console.shell.DataTable;
import org.chancery.console.shell.MessageBanner;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.workbench.ReleaseService.BundledService;
import org.chancery.engine.api.workbench.ReleaseService.Release;

/** Lists releases awaiting approval or their date, and bundled service updates awaiting an analyst. Hidden if empty. */
public class PendingReleasesPanel extends Section {

    private final transient WorkbenchContext context;
    private final transient Actor actor = CurrentUser.actor();
    private final Div proposals = new Div();
    private final transient List<BundledService> bundledUpdates;
    private transient List<Release> shown;

    public PendingReleasesPanel(WorkbenchContext context) {
        this.context = context;
        setId("pending-proposals");
        bundledUpdates = context.workbench().releases().skippedBundles(actor);
        add(new H2(getTranslation("enact.pending")));
        bundledUpdates.forEach(bundled -> add(bundledUpdateBanner(bundled)));
        add(proposals);
        show();
        context.live().subscribe(this, this::refresh);
    }

    private void refresh() {
        try {
            show();
        } catch (EngineException unavailable) {
            return; // the page header reports the outage; the next change retries
        }
    }

    private void show() {
        List<Release> pending = context.workbench().releases().pending(actor);
        if (pending.equals(shown)) {
            return; // redrawing would lose the focus
        }
        shown = pending;
        setVisible(!pending.isEmpty() || !bundledUpdates.isEmpty());
        proposals.removeAll();
        if (!pending.isEmpty()) {
            proposals.add(table(pending));
        }
    }

    private DataTable table(List<Release> pending) {
        ReleaseFormatter formatter = new ReleaseFormatter(context, getLocale());
        DataTable rows = DataTable.translated(
                "enact.pending",
                "workbench.draft",
                "workbench.service",
                "workbench.status",
                "enact.effective",
                "enact.proposer");
        for (Release one : pending) {
            rows.addRow(
                    new Anchor(DraftTab.APPROVAL.url(one.draft()), one.title()),
                    new Span(context.serviceTitle(one.service(), getLocale())),
                    new Span(getTranslation("enact.pending." + one.state())),
                    new Span(formatter.effectiveDate(one.terms())),
                    new Span(context.personName(one.proposer(), getLocale())));
        }
        return rows;
    }

    private MessageBanner bundledUpdateBanner(BundledService bundled) {
        String service = context.serviceTitle(bundled.service(), getLocale());
        MessageBanner banner =
                MessageBanner.note(getTranslation("enact.shipped", service), getTranslation("enact.shipped.text"));
        if (WorkbenchContext.canEdit(actor)) {
            banner.add(new ActionButton(getTranslation("enact.shipped.begin"), () -> createDraft(bundled, banner)));
        }
        return banner;
    }

    private void createDraft(BundledService bundled, MessageBanner banner) {
        try {
            String draft = context.workbench()
                    .drafts()
                    .create(
                            actor,
                            bundled.service(),
                            getTranslation("enact.shipped.draft"),
                            bundled.files().texts());
            ConsoleNavigator.navigate(DraftTab.CHANGES.url(draft));
        } catch (EngineException error) {
            banner.add(context.errors().banner(error, getLocale()));
        }
    }
}
