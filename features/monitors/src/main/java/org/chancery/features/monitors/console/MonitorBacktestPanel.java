package org.chancery.features.monitors.console;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H2;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Section;
import com.vaadin.flow.component.html.Span;
import java.util.Map;
import java.util.stream.Stream;
import org.chancery.console.account.CurrentUser;
import org.chancery.console.shell.ActionButton;
import org.chancery.console.shell.BackgroundTask;
import org.chancery.console.shell.DataTable;
import org.chancery.console.shell.FeedbackArea;
import org.chancery.console.shell.MessageBanner;
import org.chancery.console.shell.Widgets;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.model.ModelFiles;
import org.chancery.features.monitors.MonitorService.Backtest;
import org.chancery.features.monitors.MonitorService.RuleCount;

/** Compares the numbers of alerts that a draft's monitors and the active ones would raise. */
class MonitorBacktestPanel extends Section {

    private final transient Map<String, String> texts;
    private final FeedbackArea feedback = new FeedbackArea();
    private final Div results = new Div();

    MonitorBacktestPanel(AlertContext context, ModelFiles draft, Map<String, String> texts) {
        this.texts = texts;
        Actor analyst = CurrentUser.actor();
        ActionButton start = new ActionButton("backtest-monitors", getTranslation("monitors.backtest.start"), () -> {
            results.removeAll();
            feedback.show(MessageBanner.note(getTranslation("monitors.backtest.running"), ""));
            BackgroundTask.run(
                    "backtest of monitors",
                    () -> context.monitors().backtest(analyst, draft),
                    this::show,
                    error -> feedback.show(context.errors().banner(error, getLocale())));
        });
        add(
                new H2(getTranslation("monitors.backtest.title")),
                new Paragraph(getTranslation("monitors.backtest.lead")),
                start,
                feedback,
                results);
    }

    private void show(Backtest backtest) {
        DataTable table = DataTable.translated(
                "monitors.backtest.title",
                "monitors.rule",
                "monitors.backtest.active",
                "monitors.backtest.draft",
                "monitors.backtest.added",
                "monitors.backtest.removed");
        for (RuleCount count : backtest.rules()) {
            table.addRow(Stream.of(
                            AlertFormatter.ruleName(count.rule(), texts),
                            count.active(),
                            count.draft(),
                            count.added(),
                            count.removed())
                    .map(cell -> new Span(cell.toString()))
                    .toArray(Component[]::new));
        }
        results.removeAll();
        results.add(backtest.rules().isEmpty() ? Widgets.emptyState(getTranslation("monitors.backtest.none")) : table);
        String title = getTranslation("monitors.backtest.done", backtest.evaluated());
        feedback.show(
                backtest.complete()
                        ? MessageBanner.done(title, "")
                        : MessageBanner.note(title, getTranslation("monitors.backtest.incomplete")));
    }
}
