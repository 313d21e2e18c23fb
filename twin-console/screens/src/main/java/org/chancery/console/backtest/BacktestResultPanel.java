package org.chancery.console.backtest;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H2;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Section;
import com.vaadin.flow.component.html.Span;
import java.util.List;
import java.util.function.Function;
import org.chancery.console.shell.DataTable;
import org.chancery.console.shell.MessageBanner;
import org.chancery.console.shell.StatisticsFormatter;
import org.chancery.console.shell.Widgets;
import org.chancery.console.workbench.DraftSession;
import org.chancery.console.workbench.WorkbenchContext;
import org.chancery.engine.api.workbench.BacktestService.Count;
import org.chancery.engine.api.workbench.BacktestService.Result;
import org.chancery.engine.api.workbench.BacktestService.Run;

/** Shows the full result of a finished backtest. */
class BacktestResultPanel extends Div {

    private static final int MAX_ROWS = 50;

    /** @param justFinished whether the run has just finished while the user was watching */
    BacktestResultPanel(
            WorkbenchContext context, DraftSession draft, Run run, BacktestCaseQuery query, boolean justFinished) {
        Result result = run.result().orElseThrow();
        BacktestFormatter formatter = new BacktestFormatter(
                context.workbench().drafts().files(draft.actor(), run.baseline()),
                draft.files(),
                draft.texts(getLocale()),
                context.time(),
                getLocale());
        BacktestSummaryPanel summary = new BacktestSummaryPanel(result.summary(), run.result());
        Paragraph when = Widgets.muted(getTranslation(
                "backtest.ran",
                run.baseline().version(),
                context.personName(run.by(), getLocale()),
                context.time().dateTime(run.started(), getLocale())));
        add(summary, when);
        if (!result.skippedShards().isEmpty()) {
            add(MessageBanner.problem(
                    getTranslation("backtest.shards"),
                    getTranslation("backtest.shards.text", String.join(", ", result.skippedShards()))));
        }
        Div counts = Widgets.box("backtest-counts");
        Div uncertainties = new Div();
        addCountTable(
                counts,
                "kinds",
                result.kinds(),
                change -> new Anchor(
                        BacktestCaseQuery.url(draft.id(), BacktestCaseQuery.key(change), 1),
                        formatter.describe(change)));
        addCountTable(
                uncertainties,
                "doubts",
                result.uncertainties(),
                uncertainty -> new Span(formatter.describe(uncertainty)));
        addCountTable(
                uncertainties, "assumed", result.assumptions(), assumption -> new Span(formatter.describe(assumption)));
        counts.add(uncertainties);
        add(counts);
        if (result.summary().changed() + result.summary().undecided() > 0) {
            BacktestCaseQuery shown = justFinished ? new BacktestCaseQuery("", 1, false) : query;
            add(new BacktestCaseList(context, draft, run, formatter, shown));
        }
        if (justFinished) {
            summary.getElement().setAttribute("tabindex", "-1").executeJs("this.focus()");
        }
    }

    private <T> void addCountTable(Div parent, String name, List<Count<T>> counts, Function<T, Component> formatter) {
        if (counts.isEmpty()) {
            return;
        }
        String title = getTranslation("backtest." + name);
        DataTable rows = new DataTable(
                title,
                List.of(getTranslation("backtest." + name + ".column"), getTranslation("backtest.column.cases")));
        counts.stream()
                .limit(MAX_ROWS)
                .forEach(count -> rows.addRow(
                        formatter.apply(count.item()),
                        new Span(new StatisticsFormatter(getLocale()).count(count.cases()))));
        Section section = new Section(new H2(title), rows);
        if (counts.size() > MAX_ROWS) {
            section.add(new Paragraph(getTranslation("backtest.more", counts.size() - MAX_ROWS)));
        }
        section.setId("backtest-" + name);
        parent.add(section);
    }
}
