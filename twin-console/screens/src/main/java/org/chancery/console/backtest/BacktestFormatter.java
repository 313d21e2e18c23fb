package org.chancery.console.backtest;

import com.vaadin.flow.i18n.I18NProvider;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.chancery.console.shell.BpmnElementNames;
import org.chancery.console.shell.DateTimeFormats;
import org.chancery.console.shell.StatisticsFormatter;
import org.chancery.engine.api.model.DecisionModel;
import org.chancery.engine.api.model.ModelFiles;
import org.chancery.engine.api.workbench.BacktestService.Assumption;
import org.chancery.engine.api.workbench.BacktestService.Change;
import org.chancery.engine.api.workbench.BacktestService.Difference;
import org.chancery.engine.api.workbench.BacktestService.Kind;
import org.chancery.engine.api.workbench.BacktestService.Uncertainty;

/** Formats backtest results in one language, using the names in the draft or, failing that, the active version. */
final class BacktestFormatter {

    private final Map<String, String> texts;
    private final DateTimeFormats time;
    private final Locale locale;
    private final Map<String, String> names = new HashMap<>();
    private final Map<String, BpmnElementNames.Flow> flows = new HashMap<>();
    private final List<DecisionModel> decisions = new ArrayList<>();

    /** @param texts the service's texts */
    BacktestFormatter(
            ModelFiles active, ModelFiles draft, Map<String, String> texts, DateTimeFormats time, Locale locale) {
        this.texts = texts;
        this.time = time;
        this.locale = locale;
        for (ModelFiles files : List.of(active, draft)) {
            files.filterBySuffix(".bpmn").values().stream()
                    .map(BpmnElementNames::parse)
                    .forEach(diagram -> {
                        names.putAll(diagram.names());
                        flows.putAll(diagram.flows());
                    });
            decisions.addAll(0, DecisionModel.parseAll(files));
        }
    }

    /** Describes the subject of a change. */
    String describe(Change change) {
        String subject = change.subject();
        return t(
                "backtest.kind." + change.kind(),
                switch (change.kind()) {
                    case STATUS, DURATION -> "";
                    case END, STEP, TIMER -> elementName(subject);
                    case BRANCH ->
                        Optional.ofNullable(flows.get(subject))
                                .map(flow -> t("backtest.way", elementName(flow.from()), elementName(flow.to())))
                                .orElse(subject);
                    case DECISION, WITHHELD_DECISION -> outputName(subject);
                    case DEADLINE, LATE -> t("backtest.limit." + subject);
                });
    }

    String formatBefore(Difference difference) {
        return formatValue(difference.change().kind(), difference.before());
    }

    String formatAfter(Difference difference) {
        return formatValue(difference.change().kind(), difference.after());
    }

    String describe(Uncertainty uncertainty) {
        return t(
                "backtest.reason." + uncertainty.reason(),
                elementName(uncertainty.element()),
                texts.getOrDefault("field." + uncertainty.fact(), uncertainty.fact()));
    }

    String describe(Assumption assumption) {
        return t(
                assumption.typical() ? "backtest.assumed.typical" : "backtest.assumed.target",
                elementName(assumption.element()),
                new StatisticsFormatter(locale).duration(assumption.duration()));
    }

    private String formatValue(Kind kind, String value) {
        if (value.isEmpty()) {
            return t(kind == Kind.WITHHELD_DECISION ? "backtest.value.withheld" : "backtest.value.none");
        }
        return switch (kind) {
            case STATUS -> t("status." + value);
            case END, STEP, TIMER, BRANCH ->
                switch (value) {
                    case "0" -> t("backtest.value.never");
                    case "1" -> t("backtest.value.once");
                    default -> t("backtest.value.times", value);
                };
            case DECISION, WITHHELD_DECISION -> value;
            case DEADLINE ->
                Stream.of(value.split(", "))
                        .map(date -> time.longDate(Instant.parse(date), locale))
                        .collect(Collectors.joining("; "));
            case LATE -> t("backtest.value." + value);
            case DURATION -> new StatisticsFormatter(locale).duration(Duration.parse(value));
        };
    }

    private String elementName(String id) {
        return texts.getOrDefault("element." + id, names.getOrDefault(id, id));
    }

    private String outputName(String subject) {
        String[] parts = subject.split("/", 2);
        return decisions.stream()
                .filter(decision -> decision.id().equals(parts[0]))
                .flatMap(decision -> decision.outputs().stream()
                        .filter(column -> column.expression().equals(parts[1]))
                        .map(column -> t("backtest.output", decision.title(texts), column.title(texts))))
                .findFirst()
                .orElse(subject);
    }

    private String t(String key, Object... parameters) {
        return I18NProvider.translate(locale, key, parameters);
    }
}
