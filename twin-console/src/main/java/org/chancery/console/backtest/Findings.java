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
import org.chancery.console.figures.Amounts;
import org.chancery.console.shell.Notice;
import org.chancery.console.shell.Rows;
import org.chancery.console.workbench.Bench;
import org.chancery.console.workbench.OpenDraft;
import org.chancery.engine.Backtests.Count;
import org.chancery.engine.Backtests.Result;
import org.chancery.engine.Backtests.Run;

/** Shows the full result of a finished backtest. */
class Findings extends Div {

    private static final long serialVersionUID = 1;
    private static final int MOST_ROWS = 50;

    /** @param awaited whether the run has just finished while the user was watching */
    Findings(Bench bench, OpenDraft draft, Run run, Listing listing, boolean awaited) {
        Result result = run.result().orElseThrow();
        BacktestWords words = new BacktestWords(
                bench.workbench().drafts().files(draft.actor(), run.against()),
                draft.files(),
                draft.texts(getLocale()),
                bench.time(),
                getLocale());
        BacktestSummary summary = new BacktestSummary(result.summary(), run.result());
        Paragraph when = new Paragraph(getTranslation(
                "backtest.ran",
                run.against().version(),
                bench.person(run.by(), getLocale()),
                bench.time().minute(run.started(), getLocale())));
        when.addClassName("muted");
        add(summary, when);
        if (!result.shardsLeftOut().isEmpty()) {
            add(new Notice(
                    Notice.Kind.PROBLEM,
                    getTranslation("backtest.shards"),
                    getTranslation("backtest.shards.text", String.join(", ", result.shardsLeftOut()))));
        }
        Div counts = new Div();
        counts.addClassName("backtest-counts");
        Div doubts = new Div();
        counted(
                counts,
                "kinds",
                result.kinds(),
                change -> new Anchor(Listing.address(draft.id(), Listing.key(change), 1), words.of(change)));
        counted(doubts, "doubts", result.doubts(), doubt -> new Span(words.of(doubt)));
        counted(doubts, "assumed", result.assumed(), assumption -> new Span(words.of(assumption)));
        counts.add(doubts);
        add(counts);
        if (result.summary().changed() + result.summary().undecided() > 0) {
            Listing shown = awaited ? new Listing("", 1, false) : listing;
            add(new CaseList(bench, draft, run, words, shown));
        }
        if (awaited) {
            summary.getElement().setAttribute("tabindex", "-1").executeJs("this.focus()");
        }
    }

    private <T> void counted(Div in, String name, List<Count<T>> counts, Function<T, Component> words) {
        if (counts.isEmpty()) {
            return;
        }
        String title = getTranslation("backtest." + name);
        Rows rows = new Rows(
                title,
                List.of(getTranslation("backtest." + name + ".column"), getTranslation("backtest.column.cases")));
        counts.stream()
                .limit(MOST_ROWS)
                .forEach(count ->
                        rows.row(words.apply(count.of()), new Span(new Amounts(getLocale()).count(count.cases()))));
        Section section = new Section(new H2(title), rows);
        if (counts.size() > MOST_ROWS) {
            section.add(new Paragraph(getTranslation("backtest.more", counts.size() - MOST_ROWS)));
        }
        section.setId("backtest-" + name);
        in.add(section);
    }
}
