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
import org.chancery.console.shell.HtmlCheckbox;
import org.chancery.console.shell.HtmlSelect;
import org.chancery.console.shell.Widgets;
import org.chancery.engine.api.workbench.BacktestService;

/** A form for selecting the past cases to backtest. */
class BacktestOptionsForm extends Div {

    private static final String ALL_TIME = "0";

    /** @param days number of days to look back; 0 for no limit */
    record Options(int days, int maxCases, boolean includeOpen) {

        Instant since(Instant now) {
            return days == 0 ? Instant.EPOCH : now.minus(Duration.ofDays(days));
        }
    }

    private final NativeButton start = new NativeButton(getTranslation("backtest.start"));
    private boolean includeOpen;

    BacktestOptionsForm(Consumer<Options> onStart) {
        addClassName("backtest-order");
        Map<String, String> periods = new LinkedHashMap<>();
        IntStream.of(30, 90, 365)
                .forEach(days -> periods.put(String.valueOf(days), getTranslation("backtest.period.days", days)));
        periods.put(ALL_TIME, getTranslation("backtest.period.ever"));
        Map<String, String> numbers = new LinkedHashMap<>();
        IntStream.of(100, 1_000, BacktestService.MAX_CASES)
                .forEach(maxCases ->
                        numbers.put(String.valueOf(maxCases), getTranslation("backtest.most.newest", maxCases)));
        HtmlSelect period = new HtmlSelect(periods, "365");
        HtmlSelect maxCases = new HtmlSelect(numbers, "1000");
        start.setId("backtest-start");
        start.addClassNames("action", "primary");
        start.addClickListener(click -> onStart.accept(
                new Options(Integer.parseInt(period.value()), Integer.parseInt(maxCases.value()), includeOpen)));
        add(
                labelled("period", period),
                labelled("most", maxCases),
                new HtmlCheckbox("backtest-open", getTranslation("backtest.open"), checked -> includeOpen = checked),
                start);
    }

    private Div labelled(String name, HtmlSelect choice) {
        choice.setId("backtest-" + name);
        NativeLabel label = new NativeLabel(getTranslation("backtest." + name));
        label.setFor(choice);
        return Widgets.box("ground-field", label, choice);
    }

    void setStartEnabled(boolean enabled) {
        start.setEnabled(enabled);
    }

    void focus() {
        start.focus();
    }
}
