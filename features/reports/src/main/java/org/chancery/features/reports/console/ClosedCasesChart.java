package org.chancery.features.reports.console;

import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.Span;
import java.util.List;
import org.chancery.console.shell.StatisticsFormatter;
import org.chancery.console.shell.Widgets;
import org.chancery.features.reports.api.StatisticsService.ClosedCases;

/** A column chart of closed cases over time, with late ones hatched on top. An adjacent table has the same data. */
class ClosedCasesChart extends Div {

    record Column(String name, ClosedCases closed) {}

    ClosedCasesChart(List<Column> columns) {
        addClassName("slot-chart");
        getElement().setAttribute("role", "img").setAttribute("aria-label", getTranslation("figures.chart"));
        long max = columns.stream()
                .mapToLong(column -> column.closed().inTime() + column.closed().late())
                .max()
                .orElse(0);
        long top = axisMaximum(max);
        StatisticsFormatter formatter = new StatisticsFormatter(getLocale());
        Div plot = div("slot-plot");
        columns.forEach(column -> plot.add(column(column, top)));
        Div scale = div("slot-scale");
        scale.add(new Span(formatter.count(top)), new Span(formatter.count(top / 2)), new Span("0"));
        Div axis = div("slot-axis");
        axis.add(new Span(columns.getFirst().name()), new Span(columns.getLast().name()));
        if (columns.size() % 2 == 1) { // an even count has no middle column
            axis.addComponentAtIndex(1, new Span(columns.get(columns.size() / 2).name()));
        }
        Div legend = div("legend");
        legend.add(
                legendEntry("in-time", getTranslation("figures.closed.in-time")),
                legendEntry("late", getTranslation("figures.closed.late")));
        add(scale, plot, axis, legend);
    }

    /** Rounds up to an even leading digit, so that the middle gridline is also a round number. */
    private static long axisMaximum(long max) {
        long step = 2;
        while (max > 5 * step) {
            step *= 10;
        }
        return Math.max(1, Math.ceilDiv(max, step)) * step;
    }

    private Div column(Column column, long top) {
        Div stack = new Div();
        stack.setTitle(getTranslation(
                "figures.column",
                column.name(),
                column.closed().inTime(),
                column.closed().late()));
        addBar(stack, "late", column.closed().late(), top);
        addBar(stack, "in-time", column.closed().inTime(), top);
        return stack;
    }

    private static void addBar(Div stack, String kind, long count, long top) {
        if (count > 0) {
            Div bar = new Div();
            bar.getElement().setAttribute("data-bar", kind);
            bar.getStyle().set("height", count * 1000 / top / 10.0 + "%");
            stack.add(bar);
        }
    }

    private static Span legendEntry(String kind, String label) {
        Span sample = new Span();
        sample.getElement().setAttribute("data-bar", kind);
        return new Span(sample, new Span(label));
    }

    private static Div div(String name) {
        return Widgets.styled(new Div(), name);
    }
}
