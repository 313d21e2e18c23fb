package org.chancery.console.figures;

import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.Span;
import java.time.Duration;
import java.util.function.Function;
import java.util.stream.Stream;
import org.chancery.console.shell.Rows;
import org.chancery.engine.CaseHistory.Kind;
import org.chancery.engine.CaseHistory.Step;
import org.chancery.engine.Insights.Analysis;
import org.chancery.engine.Insights.Bottleneck;

/** Shows where cases spend their time, starting with the step that delays them most. */
class BottleneckTable extends Div {

    private static final long serialVersionUID = 1;

    private final transient Amounts amounts = new Amounts(getLocale());

    BottleneckTable(Analysis analysis, Function<Step, String> names) {
        setId("bottlenecks");
        Rows rows = new AmountRows(
                getTranslation("insight.bottlenecks"),
                Stream.of(
                                "figures.step",
                                "insight.share",
                                "insight.critical",
                                "insight.waiting",
                                "insight.working",
                                "figures.median",
                                "figures.target",
                                "insight.rework")
                        .map(this::getTranslation)
                        .toList());
        for (Bottleneck one : analysis.bottlenecks()) {
            String median = amounts.time(one.completed().percentile(50));
            rows.row(
                            new Span(names.apply(one.step())),
                            new Share(
                                    one.criticalTime().toMillis(),
                                    analysis.wholeTime().toMillis()),
                            new Span(amounts.share(
                                    one.criticalCases(), analysis.durations().count())),
                            new Span(one.step().kind() == Kind.TASK ? mean(one.waiting(), one) : Amounts.NONE),
                            new Span(one.step().kind() == Kind.EVENT ? Amounts.NONE : mean(one.working(), one)),
                            HeatMap.judged(one.standing(), median),
                            new Span(amounts.time(one.step().target())),
                            new Span(rework(one)))
                    .getElement()
                    .setAttribute("data-step", one.step().element());
        }
        add(rows);
    }

    private String mean(Duration sum, Bottleneck of) {
        long visits = of.completed().count();
        return visits == 0 ? Amounts.NONE : amounts.time(sum.dividedBy(visits));
    }

    private String rework(Bottleneck of) {
        return of.repeats() == 0
                ? Amounts.NONE
                : getTranslation("insight.repeats", of.repeats(), amounts.time(of.repeatTime()));
    }
}
