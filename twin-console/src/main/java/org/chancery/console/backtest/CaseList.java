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
import org.chancery.console.shell.Rows;
import org.chancery.console.workbench.Bench;
import org.chancery.console.workbench.OpenDraft;
import org.chancery.engine.Backtests.Case;
import org.chancery.engine.Backtests.Count;
import org.chancery.engine.Backtests.Difference;
import org.chancery.engine.Backtests.Kind;
import org.chancery.engine.Backtests.Result;
import org.chancery.engine.Backtests.Run;
import org.chancery.engine.Backtests.Verdict;

/** Lists the changed and undecided cases, with their values before and after. */
class CaseList extends Section {

    private static final long serialVersionUID = 1;
    private static final int PAGE = 20;

    private final transient BacktestWords words;
    private final String draft;

    CaseList(Bench bench, OpenDraft open, Run run, BacktestWords words, Listing listing) {
        this.words = words;
        this.draft = open.id();
        setId("backtest-cases");
        Result result = run.result().orElseThrow();
        List<Case> all = bench.workbench().backtests().cases(open.actor(), run.id());
        H2 title = new H2(getTranslation("backtest.cases"));
        add(title, choices(result, all, listing.only()));
        if (listing.asked()) { // restore focus, since the clicked link is redrawn
            title.getElement().setAttribute("tabindex", "-1").executeJs("this.focus(); this.scrollIntoView()");
        }
        int concealed = result.summary().changed() + result.summary().undecided() - all.size();
        if (concealed > 0) {
            add(new Paragraph(getTranslation("backtest.concealed", concealed)));
        }
        List<Case> shown = all.stream().filter(listing::shows).toList();
        if (shown.isEmpty()) {
            Paragraph none = new Paragraph(getTranslation("backtest.cases.none"));
            none.addClassName("empty");
            add(none);
            return;
        }
        int page = Math.min(listing.page(), Math.ceilDiv(shown.size(), PAGE));
        Rows rows = new Rows(
                getTranslation("backtest.cases"),
                Stream.of("case", "verdict", "differences")
                        .map(column -> getTranslation("backtest.column." + column))
                        .toList());
        int until = Math.min(page * PAGE, shown.size());
        for (Case one : shown.subList((page - 1) * PAGE, until)) {
            Span number = new Span(one.number());
            number.addClassName("case-number");
            Div filed = new Div(bench.time().day(one.filed(), getLocale()));
            if (one.open()) {
                filed.add(new Div(getTranslation("backtest.still-open")));
            }
            filed.addClassName("muted");
            rows.row(new Div(number, filed), new Span(verdict(one.verdict())), differences(one))
                    .getElement()
                    .setAttribute("data-verdict", one.verdict().name());
        }
        add(rows, foot(run, listing.only(), page, until, shown.size()));
    }

    private String verdict(Verdict verdict) {
        return getTranslation("backtest.verdict." + verdict);
    }

    private Div choices(Result result, List<Case> all, String only) {
        Div choices = new Div(choice("", getTranslation("backtest.cases.all"), only));
        choices.addClassName("backtest-choices");
        all.stream()
                .map(Case::verdict)
                .distinct()
                .sorted()
                .forEach(verdict -> choices.add(choice(verdict.name(), verdict(verdict), only)));
        result.kinds().stream()
                .map(Count::of)
                .filter(change -> Listing.key(change).equals(only))
                .forEach(change -> choices.add(choice(only, words.of(change), only)));
        return choices;
    }

    private Anchor choice(String which, String text, String only) {
        Anchor link = new Anchor(Listing.address(draft, which, 1), text);
        if (which.equals(only)) {
            link.getElement().setAttribute("aria-current", "true");
        }
        return link;
    }

    private Component differences(Case one) {
        UnorderedList list = new UnorderedList();
        for (Difference difference : one.differences()) {
            Span values = new Span(
                    difference.change().kind() == Kind.WITHHELD_DECISION
                            ? words.after(difference)
                            : getTranslation("backtest.from-to", words.before(difference), words.after(difference)));
            values.addClassName("backtest-values");
            list.add(new ListItem(new Span(words.of(difference.change()) + " "), values));
        }
        one.doubt().ifPresent(doubt -> list.add(new ListItem(words.of(doubt))));
        return list;
    }

    private Div foot(Run run, String only, int page, int until, int all) {
        Div foot = new Div(new Span(getTranslation("backtest.page", (page - 1) * PAGE + 1, until, all)));
        foot.addClassName("backtest-foot");
        if (page > 1) {
            foot.add(new Anchor(Listing.address(draft, only, page - 1), getTranslation("backtest.page.previous")));
        }
        if (until < all) {
            foot.add(new Anchor(Listing.address(draft, only, page + 1), getTranslation("backtest.page.next")));
        }
        Anchor csv = new Anchor("exports/backtest.csv?run=" + run.id(), getTranslation("backtest.csv"));
        csv.getElement().setAttribute("download", true);
        csv.setRouterIgnore(true);
        foot.add(csv);
        return foot;
    }
}
