package org.chancery.console.figures;

import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.Span;
import java.util.List;
import org.chancery.engine.Statistics.Closed;

/** A column chart of closed cases over time, with late ones hatched on top. An adjacent table has the same data. */
class SlotChart extends Div {

    private static final long serialVersionUID = 1;

    record Column(String name, Closed closed) {}

    SlotChart(List<Column> columns) {
        addClassName("slot-chart");
        getElement().setAttribute("role", "img").setAttribute("aria-label", getTranslation("figures.chart"));
        long most = columns.stream()
                .mapToLong(column -> column.closed().inTime() + column.closed().late())
                .max()
                .orElse(0);
        long top = roundedUp(most);
        Amounts amounts = new Amounts(getLocale());
        Div plot = part("slot-plot");
        columns.forEach(column -> plot.add(column(column, top)));
        Div scale = part("slot-scale");
        scale.add(new Span(amounts.count(top)), new Span(amounts.count(top / 2)), new Span("0"));
        Div axis = part("slot-axis");
        axis.add(new Span(columns.getFirst().name()), new Span(columns.getLast().name()));
        if (columns.size() % 2 == 1) { // an even count has no middle column
            axis.addComponentAtIndex(1, new Span(columns.get(columns.size() / 2).name()));
        }
        Div legend = part("legend");
        legend.add(
                key("in-time", getTranslation("figures.closed.in-time")),
                key("late", getTranslation("figures.closed.late")));
        add(scale, plot, axis, legend);
    }

    /** Rounds up to an even leading digit, so that the middle gridline is also a round number. */
    private static long roundedUp(long most) {
        long step = 2;
        while (most > 5 * step) {
            step *= 10;
        }
        return Math.max(1, Math.ceilDiv(most, step)) * step;
    }

    private Div column(Column column, long top) {
        Div stack = new Div();
        stack.setTitle(getTranslation(
                "figures.column",
                column.name(),
                column.closed().inTime(),
                column.closed().late()));
        bar(stack, "late", column.closed().late(), top);
        bar(stack, "in-time", column.closed().inTime(), top);
        return stack;
    }

    private static void bar(Div stack, String kind, long count, long top) {
        if (count > 0) {
            Div bar = new Div();
            bar.getElement().setAttribute("data-bar", kind);
            bar.getStyle().set("height", count * 1000 / top / 10.0 + "%");
            stack.add(bar);
        }
    }

    private static Span key(String kind, String words) {
        Span sample = new Span();
        sample.getElement().setAttribute("data-bar", kind);
        return new Span(sample, new Span(words));
    }

    private static Div part(String name) {
        Div part = new Div();
        part.addClassName(name);
        return part;
    }
}
