package org.chancery.console.backtest;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.UI;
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
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.chancery.console.shell.ActionButton;
import org.chancery.console.shell.BackgroundTask;
import org.chancery.console.shell.ConsoleModule;
import org.chancery.console.shell.MessageBanner;
import org.chancery.console.shell.UiChangeBroadcaster;
import org.chancery.console.shell.Widgets;
import org.chancery.console.workbench.AbstractDraftView;
import org.chancery.console.workbench.DraftSession;
import org.chancery.console.workbench.DraftTab;
import org.chancery.console.workbench.WorkbenchContext;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.module.EngineModules;
import org.chancery.engine.api.workbench.BacktestService;
import org.chancery.engine.api.workbench.BacktestService.Run;

/** Shows which past cases a draft would have affected. A run continues if the user leaves, and reappears on return. */
@Route("workbench/backtest")
@RolesAllowed({"ANALYST", "ADMINISTRATOR", "AUDITOR"})
public class BacktestView extends AbstractDraftView {

    private static final Duration POLL_INTERVAL = Duration.ofMillis(300);

    private final transient Clock clock;
    private final BacktestOptionsForm form = new BacktestOptionsForm(this::start);
    private final transient List<ConsoleModule> modules;
    private final Div modulePanels = new Div();
    private final Div results = new Div();
    private final Div page = Widgets.box("backtest");
    private transient DraftSession draft;

    public BacktestView(WorkbenchContext context, Clock clock, List<ConsoleModule> modules) {
        super(DraftTab.BACKTEST, context);
        this.clock = clock;
        this.modules = EngineModules.withoutPending(modules);
        Paragraph lead = Widgets.styled(new Paragraph(t("backtest.lead")), "backtest-lead");
        Div method = new Div();
        Stream.of("taken", "verdicts", "assumed", "which", "limits")
                .forEach(part -> method.add(new Paragraph(t("backtest.method." + part))));
        NativeDetails details = Widgets.styled(new NativeDetails(t("backtest.method"), method), "backtest-method");
        page.add(lead, form, results, details, modulePanels);
    }

    @Override
    protected Component createContent(DraftSession open) {
        draft = open;
        show(backtests().findLatest(draft.actor(), draft.files()), false);
        modulePanels.removeAll();
        modules.forEach(module -> modulePanels.add(module.backtestPanels(draft.files(), draft.texts(getLocale()))));
        return page;
    }

    private BacktestService backtests() {
        return context.workbench().backtests();
    }

    private void start(BacktestOptionsForm.Options options) {
        tryExecute(() -> {
            BacktestService.Request request = new BacktestService.Request(
                    draft.draft().service(),
                    draft.files(),
                    options.since(clock.instant()),
                    options.maxCases(),
                    options.includeOpen());
            show(Optional.of(backtests().get(draft.actor(), backtests().start(draft.actor(), request))), true);
        });
    }

    /** @param moveFocus whether the user is waiting for the run, so that focus should move to it */
    private void show(Optional<Run> last, boolean moveFocus) {
        results.removeAll();
        form.setStartEnabled(
                last.filter(run -> run.state() == BacktestService.State.RUNNING).isEmpty());
        if (last.isEmpty()) {
            results.add(Widgets.styled(new Paragraph(t("backtest.none")), "empty"));
            return;
        }
        Run run = last.get();
        switch (run.state()) {
            case RUNNING -> showProgress(run, moveFocus);
            case FINISHED ->
                results.add(
                        new BacktestResultPanel(context, draft, run, BacktestCaseQuery.of(this::parameter), moveFocus));
            case CANCELLED, FAILED -> {
                results.add(new MessageBanner(
                        run.state() == BacktestService.State.FAILED
                                ? MessageBanner.Kind.PROBLEM
                                : MessageBanner.Kind.NOTE,
                        t("backtest." + run.state()),
                        t("backtest." + run.state() + ".text", run.done(), run.total())));
                if (moveFocus) {
                    form.focus();
                }
            }
        }
    }

    private void showProgress(Run run, boolean moveFocus) {
        Element bar = new Element("progress").setAttribute("aria-label", t("backtest.progress"));
        Span label = new Span();
        NativeButton cancel = new ActionButton(
                t("backtest.cancel"), () -> tryExecute(() -> backtests().cancel(draft.actor(), run.id())));
        cancel.setId("backtest-cancel");
        Div progress = Widgets.box("backtest-progress");
        progress.getElement().appendChild(bar);
        progress.add(label, cancel);
        results.add(progress);
        if (moveFocus) {
            cancel.focus();
        }
        pollProgress(UI.getCurrent(), run, progress, label, moveFocus);
    }

    /** Polls until the run ends or the progress bar is replaced. */
    private void pollProgress(UI ui, Run run, Div progress, Span label, boolean moveFocus) {
        progress.getElement()
                .getChild(0)
                .setAttribute("max", String.valueOf(Math.max(1, run.total())))
                .setAttribute("value", String.valueOf(run.done()));
        label.setText(t("backtest.progress.counts", run.done(), run.total()));
        Runnable poll = () -> tryRead(() -> {
            Run now = backtests().get(draft.actor(), run.id());
            if (now.state() == BacktestService.State.RUNNING) {
                pollProgress(ui, now, progress, label, moveFocus);
            } else {
                show(Optional.of(now), moveFocus);
            }
        });
        context.live().schedule(POLL_INTERVAL, () -> {
            // If the page has been closed, the run continues without it.
            BackgroundTask.access(ui, () -> {
                if (UiChangeBroadcaster.isOpen(ui) && progress.isAttached()) {
                    poll.run();
                }
            });
        });
    }

    /** Runs a read and shows any error, without first clearing the current banner. */
    private void tryRead(Runnable action) {
        try {
            action.run();
        } catch (EngineException error) {
            showMessage(context.errors().banner(error, getLocale()));
        }
    }
}
