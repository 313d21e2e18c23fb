package org.chancery.console.enactment;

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
import org.chancery.console.shell.Notice;
import org.chancery.console.shell.Rows;
import org.chancery.console.workbench.Bench;
import org.chancery.console.workbench.DraftScreen;
import org.chancery.console.workbench.OpenDraft;
import org.chancery.console.workbench.Tab;
import org.chancery.engine.Drafts;
import org.chancery.engine.Enactments;
import org.chancery.engine.Enactments.Enactment;
import org.chancery.engine.Enactments.Progress;
import org.chancery.engine.Enactments.State;
import org.chancery.engine.Enactments.Step;
import org.chancery.engine.EngineException;

/** Lets users propose, approve or return a draft, and shows its release history. */
@Route("workbench/approval")
@RolesAllowed({"ANALYST", "ADMINISTRATOR", "AUDITOR"})
public class ApprovalView extends DraftScreen {

    private static final long serialVersionUID = 1;
    private static final Set<State> STANDING = Set.of(State.PROPOSED, State.APPROVED, State.IN_FORCE);

    private final transient Clock clock;
    private transient OpenDraft open;
    private transient Seen seen;

    /** @param progress the migration progress of the latest release, if it is active */
    private record Seen(List<Enactment> enactments, Optional<Progress> progress) {}

    public ApprovalView(Bench bench, Clock clock) {
        super(Tab.APPROVAL, bench);
        this.clock = clock;
        bench.live().refresh(this, this::followEnactments);
    }

    @Override
    protected Component content(OpenDraft draft) {
        open = draft;
        seen = look();
        Div content = new Div();
        content.addClassName("enactment");
        Optional<Enactment> newest = seen.enactments().stream().findFirst();
        newest.ifPresent(one -> content.add(standing(one)));
        if (newest.filter(one -> STANDING.contains(one.state())).isPresent()) {
            content.add(new Proposal(bench, draft, newest.get(), seen.progress(), this::act));
        } else if (draft.draft().state() == Drafts.State.OPEN && Bench.writes(draft.actor())) {
            content.add(new ProposalForm(
                    bench, draft, bench.time().date(clock.instant()), newest.map(Enactment::terms), this::act));
        } else if (newest.isEmpty()) {
            content.add(new Notice(Notice.Kind.NOTE, t("enact.none"), ""));
        }
        if (newest.isPresent()) {
            content.add(new H2(t("enact.history")), history());
        }
        return content;
    }

    private Seen look() {
        Enactments enactments = bench.workbench().enactments();
        List<Enactment> all = enactments.ofDraft(open.actor(), open.id());
        return new Seen(
                all,
                all.stream()
                        .filter(one -> one.state() == State.IN_FORCE)
                        .findFirst()
                        .map(one -> enactments.progress(open.actor(), one.id())));
    }

    private void followEnactments() {
        try {
            if (open != null && !look().equals(seen)) {
                show();
            }
        } catch (EngineException unanswered) {
            return; // the page header reports the outage; the next change retries
        }
    }

    /** Runs an action. Validation errors are rethrown for the form to display. */
    private void act(Runnable act) {
        try {
            act.run();
            say(new Div());
            show();
        } catch (EngineException.InvalidInput unfit) {
            throw unfit;
        } catch (EngineException refusal) {
            say(bench.refusals().notice(refusal, getLocale()));
        }
        getElement().executeJs("this.scrollIntoView(); this.querySelector('.notice[tabindex]')?.focus()");
    }

    private Notice standing(Enactment enactment) {
        Notice.Kind kind = switch (enactment.state()) {
            case APPROVED, IN_FORCE -> Notice.Kind.DONE;
            case RETURNED, FAILED -> Notice.Kind.PROBLEM;
            case PROPOSED, WITHDRAWN, REVOKED -> Notice.Kind.NOTE;
        };
        Words words = new Words(bench, getLocale());
        Step last = enactment.steps().getLast();
        Notice notice = new Notice(kind, words.state(enactment), words.step(last));
        if (!last.reason().isEmpty()) {
            notice.add(new Paragraph(words.reason(last)));
        }
        notice.setId("enactment-state");
        notice.getElement().setAttribute("data-state", enactment.state().name()).setAttribute("tabindex", "-1");
        return notice;
    }

    private Rows history() {
        Words words = new Words(bench, getLocale());
        Rows rows = new Rows(
                t("enact.history"),
                List.of(t("enact.when"), t("enact.what"), t("enact.who"), t("enact.revision"), t("enact.receipt")));
        for (Enactment enactment : seen.enactments()) {
            for (Step step : enactment.steps().reversed()) {
                Div what = new Div(text(t("enact.step." + step.state())));
                if (!step.reason().isEmpty()) {
                    what.add(Words.muted(words.reason(step)));
                }
                rows.row(
                        text(bench.time().minute(step.at(), getLocale())),
                        what,
                        text(bench.person(step.by(), getLocale())),
                        text(String.valueOf(enactment.evidence().revision().revision())),
                        words.receipt(step.leaf()));
            }
        }
        return rows;
    }
}
