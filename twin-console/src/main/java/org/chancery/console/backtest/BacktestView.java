package org.chancery.console.backtest;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.UI;
import com.vaadin.flow.component.UIDetachedException;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.NativeDetails;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Span;
import com.vaadin.flow.dom.Element;
import com.vaadin.flow.router.Route;
import jakarta.annotation.security.RolesAllowed;
import java.time.Clock;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.Stream;
import org.chancery.console.shell.LiveChanges;
import org.chancery.console.shell.Notice;
import org.chancery.console.workbench.Bench;
import org.chancery.console.workbench.DraftScreen;
import org.chancery.console.workbench.OpenDraft;
import org.chancery.console.workbench.Tab;
import org.chancery.engine.Backtests;
import org.chancery.engine.Backtests.Run;
import org.chancery.engine.EngineException;

/** Shows which past cases a draft would have affected. A run continues if the user leaves, and reappears on return. */
@Route("workbench/backtest")
@RolesAllowed({"ANALYST", "ADMINISTRATOR", "AUDITOR"})
public class BacktestView extends DraftScreen {

    private static final long serialVersionUID = 1;
    private static final Duration PACE = Duration.ofMillis(300);

    private final transient Clock clock;
    private final OrderForm order = new OrderForm(this::start);
    private final Div found = new Div();
    private final Div page = new Div();
    private transient OpenDraft draft;

    public BacktestView(Bench bench, Clock clock) {
        super(Tab.BACKTEST, bench);
        this.clock = clock;
        Paragraph lead = new Paragraph(t("backtest.lead"));
        lead.addClassName("backtest-lead");
        Div method = new Div();
        Stream.of("taken", "verdicts", "assumed", "which", "limits")
                .forEach(part -> method.add(new Paragraph(t("backtest.method." + part))));
        NativeDetails how = new NativeDetails(t("backtest.method"), method);
        how.addClassName("backtest-method");
        page.addClassName("backtest");
        page.add(lead, order, found, how);
    }

    @Override
    protected Component content(OpenDraft open) {
        draft = open;
        show(backtests().last(draft.actor(), draft.files()), false);
        return page;
    }

    private Backtests backtests() {
        return bench.workbench().backtests();
    }

    private void start(OrderForm.Chosen chosen) {
        attempt(() -> {
            Backtests.Order what = new Backtests.Order(
                    draft.draft().service(),
                    draft.files(),
                    chosen.since(clock.instant()),
                    chosen.most(),
                    chosen.open());
            show(Optional.of(backtests().run(draft.actor(), backtests().start(draft.actor(), what))), true);
        });
    }

    /** @param awaited whether the user is waiting for the run, so that focus should move to it */
    private void show(Optional<Run> last, boolean awaited) {
        found.removeAll();
        order.allow(last.filter(run -> run.state() == Backtests.State.RUNNING).isEmpty());
        if (last.isEmpty()) {
            Paragraph none = new Paragraph(t("backtest.none"));
            none.addClassName("empty");
            found.add(none);
            return;
        }
        Run run = last.get();
        switch (run.state()) {
            case RUNNING -> running(run, awaited);
            case FINISHED -> found.add(new Findings(bench, draft, run, Listing.of(this::parameter), awaited));
            case CANCELLED, FAILED -> {
                found.add(new Notice(
                        run.state() == Backtests.State.FAILED ? Notice.Kind.PROBLEM : Notice.Kind.NOTE,
                        t("backtest." + run.state()),
                        t("backtest." + run.state() + ".text", run.done(), run.total())));
                if (awaited) {
                    order.focus();
                }
            }
        }
    }

    private void running(Run run, boolean awaited) {
        Element bar = new Element("progress").setAttribute("aria-label", t("backtest.progress"));
        Span words = new Span();
        NativeButton cancel = new NativeButton(
                t("backtest.cancel"), click -> attempt(() -> backtests().cancel(draft.actor(), run.id())));
        cancel.addClassName("action");
        cancel.setId("backtest-cancel");
        Div progress = new Div();
        progress.addClassName("backtest-progress");
        progress.getElement().appendChild(bar);
        progress.add(words, cancel);
        found.add(progress);
        if (awaited) {
            cancel.focus();
        }
        follow(UI.getCurrent(), run, progress, words, awaited);
    }

    /** Polls until the run ends or the progress bar is replaced. */
    private void follow(UI ui, Run run, Div progress, Span words, boolean awaited) {
        progress.getElement()
                .getChild(0)
                .setAttribute("max", String.valueOf(Math.max(1, run.total())))
                .setAttribute("value", String.valueOf(run.done()));
        words.setText(t("backtest.progress.counts", run.done(), run.total()));
        Runnable look = () -> attemptQuietly(() -> {
            Run now = backtests().run(draft.actor(), run.id());
            if (now.state() == Backtests.State.RUNNING) {
                follow(ui, now, progress, words, awaited);
            } else {
                show(Optional.of(now), awaited);
            }
        });
        bench.live().after(PACE, () -> {
            try {
                ui.access(() -> {
                    if (LiveChanges.isOpen(ui) && progress.isAttached()) {
                        look.run();
                    }
                });
            } catch (UIDetachedException gone) {
                return; // the run continues without this page
            }
        });
    }

    /** Runs a read and shows any error, without first clearing the current banner. */
    private void attemptQuietly(Runnable reading) {
        try {
            reading.run();
        } catch (EngineException refusal) {
            say(bench.refusals().notice(refusal, getLocale()));
        }
    }
}
