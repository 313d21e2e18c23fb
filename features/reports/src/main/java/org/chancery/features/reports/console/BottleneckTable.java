package org.chancery.features.reports.console;

import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.Span;
import java.time.Duration;
import java.util.function.Function;
import java.util.stream.Stream;
import org.chancery.console.shell.DataTable;
import org.chancery.console.shell.StatisticsFormatter;
import org.chancery.features.reports.api.CaseHistory.Kind;
import org.chancery.features.reports.api.CaseHistory.Step;
import org.chancery.features.reports.api.ProcessMiningService.Analysis;
import org.chancery.features.reports.api.ProcessMiningService.Bottleneck;

/** Shows where cases spend their time, starting with the step that delays them most. */
class BottleneckTable extends Div {

    private final transient StatisticsFormatter formatter = new StatisticsFormatter(getLocale());

    BottleneckTable(Analysis analysis, Function<Step, String> names) {
        setId("bottlenecks");
        DataTable rows = new StatisticsTable(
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
            String median = formatter.duration(one.completed().percentile(50));
            rows.addRow(
                            new Span(names.apply(one.step())),
                            new PercentageBar(
                                    one.criticalTime().toMillis(),
                                    analysis.totalTime().toMillis()),
                            new Span(formatter.percentage(
                                    one.criticalCases(), analysis.durations().count())),
                            new Span(
                                    one.step().kind() == Kind.TASK
                                            ? mean(one.waiting(), one)
                                            : StatisticsFormatter.NONE),
                            new Span(
                                    one.step().kind() == Kind.EVENT
                                            ? StatisticsFormatter.NONE
                                            : mean(one.working(), one)),
                            HeatMapPanel.durationBadge(one.status(), median),
                            new Span(formatter.duration(one.step().target())),
                            new Span(rework(one)))
                    .getElement()
                    .setAttribute("data-step", one.step().element());
        }
        add(rows);
    }

    private String mean(Duration sum, Bottleneck bottleneck) {
        long instances = bottleneck.completed().count();
        return instances == 0 ? StatisticsFormatter.NONE : formatter.duration(sum.dividedBy(instances));
    }

    private String rework(Bottleneck bottleneck) {
        return bottleneck.repeats() == 0
                ? StatisticsFormatter.NONE
                : getTranslation("insight.repeats", bottleneck.repeats(), formatter.duration(bottleneck.repeatTime()));
    }
}
