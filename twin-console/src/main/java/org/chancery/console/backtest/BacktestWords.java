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
import org.chancery.console.figures.Amounts;
import org.chancery.console.shell.DiagramNames;
import org.chancery.console.shell.OfficeTime;
import org.chancery.engine.Backtests.Assumption;
import org.chancery.engine.Backtests.Change;
import org.chancery.engine.Backtests.Difference;
import org.chancery.engine.Backtests.Doubt;
import org.chancery.engine.Backtests.Kind;
import org.chancery.engine.Decision;
import org.chancery.engine.ModelFiles;

/** Formats backtest results in one language, using the names in the draft or, failing that, the active version. */
final class BacktestWords {

    private final Map<String, String> texts;
    private final OfficeTime time;
    private final Locale locale;
    private final Map<String, String> names = new HashMap<>();
    private final Map<String, DiagramNames.Way> ways = new HashMap<>();
    private final List<Decision> decisions = new ArrayList<>();

    /** @param texts the service's texts */
    BacktestWords(ModelFiles inForce, ModelFiles draft, Map<String, String> texts, OfficeTime time, Locale locale) {
        this.texts = texts;
        this.time = time;
        this.locale = locale;
        for (ModelFiles files : List.of(inForce, draft)) {
            files.ending(".bpmn").values().stream().map(DiagramNames::in).forEach(diagram -> {
                names.putAll(diagram.names());
                ways.putAll(diagram.ways());
            });
            decisions.addAll(0, Decision.in(files));
        }
    }

    /** Describes the subject of a change. */
    String of(Change change) {
        String subject = change.subject();
        return t(
                "backtest.kind." + change.kind(),
                switch (change.kind()) {
                    case STATUS, DURATION -> "";
                    case END, STEP, TIMER -> element(subject);
                    case BRANCH ->
                        Optional.ofNullable(ways.get(subject))
                                .map(way -> t("backtest.way", element(way.from()), element(way.to())))
                                .orElse(subject);
                    case DECISION, WITHHELD_DECISION -> output(subject);
                    case DEADLINE, LATE -> t("backtest.limit." + subject);
                });
    }

    String before(Difference difference) {
        return value(difference.change().kind(), difference.before());
    }

    String after(Difference difference) {
        return value(difference.change().kind(), difference.after());
    }

    String of(Doubt doubt) {
        return t(
                "backtest.reason." + doubt.reason(),
                element(doubt.element()),
                texts.getOrDefault("field." + doubt.fact(), doubt.fact()));
    }

    String of(Assumption assumption) {
        return t(
                assumption.typical() ? "backtest.assumed.typical" : "backtest.assumed.target",
                element(assumption.element()),
                new Amounts(locale).time(assumption.takes()));
    }

    private String value(Kind kind, String value) {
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
                        .map(date -> time.day(Instant.parse(date), locale))
                        .collect(Collectors.joining("; "));
            case LATE -> t("backtest.value." + value);
            case DURATION -> new Amounts(locale).time(Duration.parse(value));
        };
    }

    private String element(String id) {
        return texts.getOrDefault("element." + id, names.getOrDefault(id, id));
    }

    private String output(String subject) {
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
