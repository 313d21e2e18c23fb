package org.chancery.features.reports.console;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.Span;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.chancery.console.shell.DataTable;
import org.chancery.console.shell.StatisticsFormatter;
import org.chancery.features.reports.api.StatisticsService.Step;

/** Compares the step durations of two versions, each against its own targets. Steps are matched by id. */
class VersionComparisonTable extends Div {

    /** @param version the display name */
    record Side(String version, List<Step> steps, Function<Step, String> names) {

        Optional<Step> step(String element) {
            return steps.stream().filter(step -> step.element().equals(element)).findFirst();
        }
    }

    private final transient StatisticsFormatter formatter = new StatisticsFormatter(getLocale());

    VersionComparisonTable(Side other, Side selected) {
        setId("side-by-side");
        Stream<String> columns = Stream.of(other, selected)
                .flatMap(side -> Stream.of("median", "target", "completed")
                        .map(column -> getTranslation(
                                "figures.against.column", side.version(), getTranslation("figures." + column))));
        DataTable rows = new StatisticsTable(
                getTranslation("figures.against.title"),
                Stream.of(
                                Stream.of(getTranslation("figures.step")),
                                columns,
                                Stream.of(getTranslation("figures.against.change")))
                        .flatMap(Function.identity())
                        .toList());
        Map<String, String> names = new LinkedHashMap<>();
        Stream.of(selected, other)
                .forEach(side -> side.steps().stream()
                        .filter(step -> step.activity() && step.completed().count() > 0)
                        .forEach(step ->
                                names.putIfAbsent(step.element(), side.names().apply(step))));
        names.forEach((element, name) -> addRow(rows, name, other.step(element), selected.step(element)));
        add(rows);
        setVisible(!names.isEmpty());
    }

    private void addRow(DataTable rows, String name, Optional<Step> before, Optional<Step> after) {
        Stream<Component> change = Stream.of(new Span(median(before)
                .flatMap(was -> median(after).map(now -> now.minus(was)))
                .map(delta -> (delta.isNegative() ? "−" : "+") + formatter.duration(delta.abs()))
                .orElse(StatisticsFormatter.NONE)));
        rows.addRow(Stream.of(Stream.<Component>of(new Span(name)), cells(before), cells(after), change)
                .flatMap(Function.identity())
                .toArray(Component[]::new));
    }

    private Stream<Component> cells(Optional<Step> step) {
        String median = formatter.duration(median(step));
        return Stream.of(
                step.filter(one -> one.completed().count() > 0)
                        .map(one -> HeatMapPanel.durationBadge(one.status(), median))
                        .orElseGet(() -> new Span(median)),
                new Span(formatter.duration(step.flatMap(Step::target))),
                new Span(step.map(one -> formatter.count(one.completed().count()))
                        .orElse(StatisticsFormatter.NONE)));
    }

    private static Optional<Duration> median(Optional<Step> step) {
        return step.flatMap(one -> one.completed().percentile(50));
    }
}
