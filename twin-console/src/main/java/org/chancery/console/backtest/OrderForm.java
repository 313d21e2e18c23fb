package org.chancery.console.backtest;

import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.NativeLabel;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.chancery.console.shell.Choice;
import org.chancery.console.shell.Tick;
import org.chancery.engine.Backtests;

/** A form for selecting the past cases to backtest. */
class OrderForm extends Div {

    private static final long serialVersionUID = 1;
    private static final String EVER = "0";

    /** @param days number of days to look back; 0 for no limit */
    record Chosen(int days, int most, boolean open) {

        Instant since(Instant now) {
            return days == 0 ? Instant.EPOCH : now.minus(Duration.ofDays(days));
        }
    }

    private final NativeButton start = new NativeButton(getTranslation("backtest.start"));
    private boolean open;

    OrderForm(Consumer<Chosen> chosen) {
        addClassName("backtest-order");
        Map<String, String> periods = new LinkedHashMap<>();
        IntStream.of(30, 90, 365)
                .forEach(days -> periods.put(String.valueOf(days), getTranslation("backtest.period.days", days)));
        periods.put(EVER, getTranslation("backtest.period.ever"));
        Map<String, String> numbers = new LinkedHashMap<>();
        IntStream.of(100, 1_000, Backtests.MOST_CASES)
                .forEach(most -> numbers.put(String.valueOf(most), getTranslation("backtest.most.newest", most)));
        Choice period = new Choice(periods, "365");
        Choice most = new Choice(numbers, "1000");
        start.setId("backtest-start");
        start.addClassNames("action", "primary");
        start.addClickListener(click ->
                chosen.accept(new Chosen(Integer.parseInt(period.value()), Integer.parseInt(most.value()), open)));
        add(
                labelled("period", period),
                labelled("most", most),
                new Tick("backtest-open", getTranslation("backtest.open"), ticked -> open = ticked),
                start);
    }

    private Div labelled(String name, Choice choice) {
        choice.setId("backtest-" + name);
        NativeLabel label = new NativeLabel(getTranslation("backtest." + name));
        label.setFor(choice);
        Div field = new Div(label, choice);
        field.addClassName("ground-field");
        return field;
    }

    void allow(boolean allowed) {
        start.setEnabled(allowed);
    }

    void focus() {
        start.focus();
    }
}
