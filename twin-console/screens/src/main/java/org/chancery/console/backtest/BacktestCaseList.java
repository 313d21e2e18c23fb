package org.chancery.console.backtest;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H2;
import com.vaadin.flow.component.html.ListItem;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Section;
import com.vaadin.flow.component.html.Span;
import com.vaadin.flow.component.html.UnorderedList;
import java.util.List;
import java.util.stream.Stream;
import org.chancery.console.shell.DataTable;
import org.chancery.console.shell.Widgets;
import org.chancery.console.workbench.DraftSession;
import org.chancery.console.workbench.WorkbenchContext;
import org.chancery.engine.api.workbench.BacktestService.CaseResult;
import org.chancery.engine.api.workbench.BacktestService.Count;
import org.chancery.engine.api.workbench.BacktestService.Difference;
import org.chancery.engine.api.workbench.BacktestService.Kind;
import org.chancery.engine.api.workbench.BacktestService.Result;
import org.chancery.engine.api.workbench.BacktestService.Run;
import org.chancery.engine.api.workbench.BacktestService.Verdict;

/** Lists the changed and undecided cases, with their values before and after. */
class BacktestCaseList extends Section {

    private static final int PAGE_SIZE = 20;

    private final transient BacktestFormatter formatter;
    private final String draft;

    BacktestCaseList(
            WorkbenchContext context,
            DraftSession open,
            Run run,
            BacktestFormatter formatter,
            BacktestCaseQuery query) {
        this.formatter = formatter;
        this.draft = open.id();
        setId("backtest-cases");
        Result result = run.result().orElseThrow();
        List<CaseResult> all = context.workbench().backtests().cases(open.actor(), run.id());
        H2 title = new H2(getTranslation("backtest.cases"));
        add(title, filterLinks(result, all, query.filter()));
        if (query.explicit()) { // restore focus, since the clicked link is redrawn
            title.getElement().setAttribute("tabindex", "-1").executeJs("this.focus(); this.scrollIntoView()");
        }
        int hidden = result.summary().changed() + result.summary().undecided() - all.size();
        if (hidden > 0) {
            add(new Paragraph(getTranslation("backtest.concealed", hidden)));
        }
        List<CaseResult> shown = all.stream().filter(query::matches).toList();
        if (shown.isEmpty()) {
            add(Widgets.styled(new Paragraph(getTranslation("backtest.cases.none")), "empty"));
            return;
        }
        int page = Math.min(query.page(), Math.ceilDiv(shown.size(), PAGE_SIZE));
        DataTable rows = new DataTable(
                getTranslation("backtest.cases"),
                Stream.of("case", "verdict", "differences")
                        .map(column -> getTranslation("backtest.column." + column))
                        .toList());
        int until = Math.min(page * PAGE_SIZE, shown.size());
        for (CaseResult one : shown.subList((page - 1) * PAGE_SIZE, until)) {
            Span number = Widgets.styled(new Span(one.number()), "case-number");
            Div submitted = new Div(context.time().longDate(one.submitted(), getLocale()));
            if (one.open()) {
                submitted.add(new Div(getTranslation("backtest.still-open")));
            }
            submitted.addClassName("muted");
            rows.addRow(new Div(number, submitted), new Span(verdictLabel(one.verdict())), differences(one))
                    .getElement()
                    .setAttribute("data-verdict", one.verdict().name());
        }
        add(rows, footer(run, query.filter(), page, until, shown.size()));
    }

    private String verdictLabel(Verdict verdict) {
        return getTranslation("backtest.verdict." + verdict);
    }

    private Div filterLinks(Result result, List<CaseResult> all, String filter) {
        Div choices = Widgets.box("backtest-choices", filterLink("", getTranslation("backtest.cases.all"), filter));
        all.stream()
                .map(CaseResult::verdict)
                .distinct()
                .sorted()
                .forEach(verdict -> choices.add(filterLink(verdict.name(), verdictLabel(verdict), filter)));
        result.kinds().stream()
                .map(Count::item)
                .filter(change -> BacktestCaseQuery.key(change).equals(filter))
                .forEach(change -> choices.add(filterLink(filter, formatter.describe(change), filter)));
        return choices;
    }

    private Anchor filterLink(String value, String text, String filter) {
        Anchor link = new Anchor(BacktestCaseQuery.url(draft, value, 1), text);
        if (value.equals(filter)) {
            link.getElement().setAttribute("aria-current", "true");
        }
        return link;
    }

    private Component differences(CaseResult one) {
        UnorderedList list = new UnorderedList();
        for (Difference difference : one.differences()) {
            Span values = new Span(
                    difference.change().kind() == Kind.WITHHELD_DECISION
                            ? formatter.formatAfter(difference)
                            : getTranslation(
                                    "backtest.from-to",
                                    formatter.formatBefore(difference),
                                    formatter.formatAfter(difference)));
            values.addClassName("backtest-values");
            list.add(new ListItem(new Span(formatter.describe(difference.change()) + " "), values));
        }
        one.uncertainty().ifPresent(uncertainty -> list.add(new ListItem(formatter.describe(uncertainty))));
        return list;
    }

    private Div footer(Run run, String filter, int page, int until, int all) {
        Div footer = Widgets.box(
                "backtest-foot", new Span(getTranslation("backtest.page", (page - 1) * PAGE_SIZE + 1, until, all)));
        if (page > 1) {
            footer.add(new Anchor(
                    BacktestCaseQuery.url(draft, filter, page - 1), getTranslation("backtest.page.previous")));
        }
        if (until < all) {
            footer.add(
                    new Anchor(BacktestCaseQuery.url(draft, filter, page + 1), getTranslation("backtest.page.next")));
        }
        footer.add(Widgets.downloadLink("exports/backtest.csv?run=" + run.id(), getTranslation("backtest.csv")));
        return footer;
    }
}
