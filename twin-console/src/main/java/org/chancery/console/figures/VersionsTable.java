package org.chancery.console.figures;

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
import org.chancery.console.shell.Rows;
import org.chancery.engine.Statistics.Step;

/** Compares the step durations of two versions, each against its own targets. Steps are matched by id. */
class VersionsTable extends Div {

    private static final long serialVersionUID = 1;

    /** @param version the display name */
    record Side(String version, List<Step> steps, Function<Step, String> names) {

        Optional<Step> step(String element) {
            return steps.stream().filter(step -> step.element().equals(element)).findFirst();
        }
    }

    private final transient Amounts amounts = new Amounts(getLocale());

    VersionsTable(Side other, Side own) {
        setId("side-by-side");
        Stream<String> columns = Stream.of(other, own)
                .flatMap(side -> Stream.of("median", "target", "completed")
                        .map(column -> getTranslation(
                                "figures.against.column", side.version(), getTranslation("figures." + column))));
        Rows rows = new AmountRows(
                getTranslation("figures.against.title"),
                Stream.of(
                                Stream.of(getTranslation("figures.step")),
                                columns,
                                Stream.of(getTranslation("figures.against.change")))
                        .flatMap(Function.identity())
                        .toList());
        Map<String, String> names = new LinkedHashMap<>();
        Stream.of(own, other)
                .forEach(side -> side.steps().stream()
                        .filter(step -> step.work() && step.completed().count() > 0)
                        .forEach(step ->
                                names.putIfAbsent(step.element(), side.names().apply(step))));
        names.forEach((element, name) -> row(rows, name, other.step(element), own.step(element)));
        add(rows);
        setVisible(!names.isEmpty());
    }

    private void row(Rows rows, String name, Optional<Step> before, Optional<Step> after) {
        Stream<Component> change = Stream.of(new Span(median(before)
                .flatMap(was -> median(after).map(now -> now.minus(was)))
                .map(more -> (more.isNegative() ? "−" : "+") + amounts.time(more.abs()))
                .orElse(Amounts.NONE)));
        rows.row(Stream.of(Stream.<Component>of(new Span(name)), cells(before), cells(after), change)
                .flatMap(Function.identity())
                .toArray(Component[]::new));
    }

    private Stream<Component> cells(Optional<Step> step) {
        String median = amounts.time(median(step));
        return Stream.of(
                step.filter(one -> one.completed().count() > 0)
                        .map(one -> HeatMap.judged(one.standing(), median))
                        .orElseGet(() -> new Span(median)),
                new Span(amounts.time(step.flatMap(Step::target))),
                new Span(step.map(one -> amounts.count(one.completed().count())).orElse(Amounts.NONE)));
    }

    private static Optional<Duration> median(Optional<Step> step) {
        return step.flatMap(one -> one.completed().percentile(50));
    }
}
