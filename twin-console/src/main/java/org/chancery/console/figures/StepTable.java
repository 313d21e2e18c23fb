package org.chancery.console.figures;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.Span;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.chancery.console.shell.Rows;
import org.chancery.engine.Statistics.Standing;
import org.chancery.engine.Statistics.Step;

/** Shows a heat map's data as a table, most critical steps first and ties in model order. */
class StepTable extends Div {

    private static final long serialVersionUID = 1;

    private final transient Amounts amounts = new Amounts(getLocale());

    StepTable(List<Step> steps, Heat heat, Function<Step, String> names) {
        Rows rows = new AmountRows(
                getTranslation("figures.steps.table"),
                columns(heat).map(column -> getTranslation("figures." + column)).toList());
        steps.stream()
                .sorted(order(heat).reversed())
                .forEach(step -> rows.row(Stream.concat(Stream.of(new Span(names.apply(step))), cells(step, heat))
                                .toArray(Component[]::new))
                        .getElement()
                        .setAttribute("data-step", step.element()));
        add(rows);
    }

    private static Comparator<Step> order(Heat heat) {
        return switch (heat) {
            case DURATION -> Comparator.comparing(Step::standing);
            case FREQUENCY -> Comparator.comparingLong(Heat::runs);
            case NOW ->
                Comparator.<Step>comparingLong(step -> step.now().incidents())
                        .thenComparingLong(step -> step.now().tokens());
        };
    }

    private static Stream<String> columns(Heat heat) {
        return switch (heat) {
            case DURATION ->
                Stream.of("step", "standing", "target", "median", "p90", "p99", "longest", "completed", "over");
            case FREQUENCY -> Stream.of("step", "runs", "completed", "interrupted");
            case NOW -> Stream.of("step", "tokens", "tokens-over", "incidents");
        };
    }

    private Stream<Component> cells(Step step, Heat heat) {
        return switch (heat) {
            case DURATION -> durations(step);
            case FREQUENCY ->
                Stream.of(Heat.runs(step), step.completed().count(), step.interrupted())
                        .map(this::count);
            case NOW ->
                Stream.of(
                        count(step.now().tokens()),
                        withTarget(step, step.now().overTarget()),
                        count(step.now().incidents()));
        };
    }

    private Stream<Component> durations(Step step) {
        Standing standing = step.standing();
        return Stream.of(
                        Stream.<Component>of(
                                standing == Standing.UNJUDGED
                                        ? new Span(Amounts.NONE)
                                        : HeatMap.drawn(
                                                Heat.of(standing, getTranslation("figures.standing." + standing))),
                                new Span(amounts.time(step.target()))),
                        Stream.of(50, 90, 99, 100)
                                .<Component>map(percent ->
                                        new Span(amounts.time(step.completed().percentile(percent)))),
                        Stream.of(count(step.completed().count()), withTarget(step, step.overTarget())))
                .flatMap(Function.identity());
    }

    private Component withTarget(Step step, long count) {
        return step.target().isPresent() ? count(count) : new Span(Amounts.NONE);
    }

    private Component count(long count) {
        return new Span(amounts.count(count));
    }
}
