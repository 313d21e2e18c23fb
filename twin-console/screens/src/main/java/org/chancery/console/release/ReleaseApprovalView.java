package org.chancery.console.release;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H2;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.router.Route;
import jakarta.annotation.security.RolesAllowed;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.chancery.console.shell.DataTable;
import org.chancery.console.shell.MessageBanner;
import org.chancery.console.shell.Widgets;
import org.chancery.console.workbench.AbstractDraftView;
import org.chancery.console.workbench.DraftSession;
import org.chancery.console.workbench.DraftTab;
import org.chancery.console.workbench.ReleaseFormatter;
import org.chancery.console.workbench.WorkbenchContext;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.workbench.DraftService;
import org.chancery.engine.api.workbench.ReleaseService;
import org.chancery.engine.api.workbench.ReleaseService.Progress;
import org.chancery.engine.api.workbench.ReleaseService.Release;
import org.chancery.engine.api.workbench.ReleaseService.State;
import org.chancery.engine.api.workbench.ReleaseService.Step;

/** Lets users propose, approve or return a draft, and shows its release history. */
@Route("workbench/approval")
@RolesAllowed({"ANALYST", "ADMINISTRATOR", "AUDITOR"})
public class ReleaseApprovalView extends AbstractDraftView {

    private static final Set<State> ACTIVE_STATES = Set.of(State.PROPOSED, State.APPROVED, State.IN_FORCE);

    private final transient Clock clock;
    private transient DraftSession currentDraft;
    private transient ViewState viewState;

    /** @param progress the migration progress of the latest release, if it is active */
    private record ViewState(List<Release> releases, Optional<Progress> progress) {}

    public ReleaseApprovalView(WorkbenchContext context, Clock clock) {
        super(DraftTab.APPROVAL, context);
        this.clock = clock;
        context.live().subscribe(this, this::refreshReleases);
    }

    @Override
    protected Component createContent(DraftSession draft) {
        currentDraft = draft;
        viewState = load();
        Div content = Widgets.box("release");
        Optional<Release> newest = viewState.releases().stream().findFirst();
        newest.ifPresent(one -> content.add(statusBanner(one)));
        if (newest.filter(one -> ACTIVE_STATES.contains(one.state())).isPresent()) {
            content.add(new ReleaseProposalPanel(context, draft, newest.get(), viewState.progress(), this::execute));
        } else if (draft.draft().state() == DraftService.State.OPEN && WorkbenchContext.canEdit(draft.actor())) {
            content.add(new ReleaseProposalForm(
                    context,
                    draft,
                    context.time().toLocalDate(clock.instant()),
                    newest.map(Release::terms),
                    this::execute));
        } else if (newest.isEmpty()) {
            content.add(MessageBanner.note(t("enact.none"), ""));
        }
        if (newest.isPresent()) {
            content.add(new H2(t("enact.history")), historyTable());
        }
        return content;
    }

    private ViewState load() {
        ReleaseService releases = context.workbench().releases();
        List<Release> all = releases.listByDraft(currentDraft.actor(), currentDraft.id());
        return new ViewState(
                all,
                all.stream()
                        .filter(one -> one.state() == State.IN_FORCE)
                        .findFirst()
                        .map(one -> releases.progress(currentDraft.actor(), one.id())));
    }

    private void refreshReleases() {
        try {
            if (currentDraft != null && !load().equals(viewState)) {
                reload();
            }
        } catch (EngineException unavailable) {
            return; // the page header reports the outage; the next change retries
        }
    }

    /** Runs an action. Validation errors are rethrown for the form to display. */
    private void execute(Runnable action) {
        try {
            action.run();
            showMessage(new Div());
            reload();
        } catch (EngineException.InvalidInput invalid) {
            throw invalid;
        } catch (EngineException error) {
            showMessage(context.errors().banner(error, getLocale()));
        }
        getElement().executeJs("this.scrollIntoView(); this.querySelector('.notice[tabindex]')?.focus()");
    }

    private MessageBanner statusBanner(Release release) {
        MessageBanner.Kind kind = switch (release.state()) {
            case APPROVED, IN_FORCE -> MessageBanner.Kind.DONE;
            case RETURNED, FAILED -> MessageBanner.Kind.PROBLEM;
            case PROPOSED, WITHDRAWN, REVOKED -> MessageBanner.Kind.NOTE;
        };
        ReleaseFormatter formatter = new ReleaseFormatter(context, getLocale());
        Step last = release.steps().getLast();
        MessageBanner banner = new MessageBanner(kind, formatter.state(release), formatter.step(last));
        if (!last.reason().isEmpty()) {
            banner.add(new Paragraph(formatter.reason(last)));
        }
        banner.setId("release-state");
        banner.getElement().setAttribute("data-state", release.state().name()).setAttribute("tabindex", "-1");
        return banner;
    }

    private DataTable historyTable() {
        ReleaseFormatter formatter = new ReleaseFormatter(context, getLocale());
        DataTable rows = DataTable.translated(
                "enact.history", "enact.when", "enact.what", "enact.who", "enact.revision", "enact.receipt");
        for (Release release : viewState.releases()) {
            for (Step step : release.steps().reversed()) {
                Div what = new Div(text(t("enact.step." + step.state())));
                if (!step.reason().isEmpty()) {
                    what.add(Widgets.muted(formatter.reason(step)));
                }
                rows.addRow(
                        text(context.time().dateTime(step.at(), getLocale())),
                        what,
                        text(context.personName(step.by(), getLocale())),
                        text(String.valueOf(release.evidence().revision().revision())),
                        formatter.receiptLink(step.leaf()));
            }
        }
        return rows;
    }
}
