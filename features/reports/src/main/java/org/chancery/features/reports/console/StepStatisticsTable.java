package org.chancery.features.reports.console;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.Span;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.chancery.console.shell.DataTable;
import org.chancery.console.shell.StatisticsFormatter;
import org.chancery.features.reports.api.StatisticsService.Step;
import org.chancery.features.reports.api.StatisticsService.TargetStatus;

/** Shows a heat map's data as a table, most critical steps first and ties in model order. */
class StepStatisticsTable extends Div {

    private final transient StatisticsFormatter formatter = new StatisticsFormatter(getLocale());

    StepStatisticsTable(List<Step> steps, HeatMapMode mode, Function<Step, String> names) {
        DataTable rows = new StatisticsTable(
                getTranslation("figures.steps.table"),
                columns(mode).map(column -> getTranslation("figures." + column)).toList());
        steps.stream()
                .sorted(order(mode).reversed())
                .forEach(step -> rows.addRow(Stream.concat(Stream.of(new Span(names.apply(step))), cells(step, mode))
                                .toArray(Component[]::new))
                        .getElement()
                        .setAttribute("data-step", step.element()));
        add(rows);
    }

    private static Comparator<Step> order(HeatMapMode mode) {
        return switch (mode) {
            case DURATION -> Comparator.comparing(Step::status);
            case FREQUENCY -> Comparator.comparingLong(HeatMapMode::executions);
            case NOW ->
                Comparator.<Step>comparingLong(step -> step.current().incidents())
                        .thenComparingLong(step -> step.current().tokens());
        };
    }

    private static Stream<String> columns(HeatMapMode mode) {
        return switch (mode) {
            case DURATION ->
                Stream.of("step", "standing", "target", "median", "p90", "p99", "longest", "completed", "over");
            case FREQUENCY -> Stream.of("step", "runs", "completed", "interrupted");
            case NOW -> Stream.of("step", "tokens", "tokens-over", "incidents");
        };
    }

    private Stream<Component> cells(Step step, HeatMapMode mode) {
        return switch (mode) {
            case DURATION -> durations(step);
            case FREQUENCY ->
                Stream.of(HeatMapMode.executions(step), step.completed().count(), step.interrupted())
                        .map(this::count);
            case NOW ->
                Stream.of(
                        count(step.current().tokens()),
                        countIfTargetSet(step, step.current().overTarget()),
                        count(step.current().incidents()));
        };
    }

    private Stream<Component> durations(Step step) {
        TargetStatus status = step.status();
        return Stream.of(
                        Stream.<Component>of(
                                status == TargetStatus.NOT_ASSESSED
                                        ? new Span(StatisticsFormatter.NONE)
                                        : HeatMapPanel.badge(HeatMapMode.statusNote(
                                                status, getTranslation("figures.standing." + status))),
                                new Span(formatter.duration(step.target()))),
                        Stream.of(50, 90, 99, 100)
                                .<Component>map(percent -> new Span(
                                        formatter.duration(step.completed().percentile(percent)))),
                        Stream.of(count(step.completed().count()), countIfTargetSet(step, step.overTarget())))
                .flatMap(Function.identity());
    }

    private Component countIfTargetSet(Step step, long count) {
        return step.target().isPresent() ? count(count) : new Span(StatisticsFormatter.NONE);
    }

    private Component count(long count) {
        return new Span(formatter.count(count));
    }
}
