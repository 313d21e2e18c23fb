package org.chancery.console.cases;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.NativeDetails;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Span;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.chancery.console.account.CurrentUser;
import org.chancery.console.diagram.DecisionTableViewer;
import org.chancery.console.shell.KeyValueList;
import org.chancery.console.shell.MessageBanner;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.cases.DecisionReevaluation;
import org.chancery.engine.api.model.DecisionModel;
import org.chancery.engine.api.node.Engine;

/** A button that re-evaluates a recorded decision, and the result. */
class DecisionRerunPanel extends Div {

    private final transient Engine engine;
    private final transient Map<String, String> texts;
    private final Div result = new Div();

    /**
     * @param texts the service's texts
     * @param decisionIndex zero-based index of the decision in the record
     */
    DecisionRerunPanel(Engine engine, Map<String, String> texts, String number, long leaf, int decisionIndex) {
        this.engine = engine;
        this.texts = texts;
        addClassName("rerun");
        NativeButton rerunButton = new NativeButton(getTranslation("rerun.start"), click -> {
            result.removeAll();
            try {
                show(engine.cases()
                        .reevaluateDecisions(CurrentUser.actor(), number, leaf)
                        .get(decisionIndex));
            } catch (EngineException error) {
                result.add(MessageBanner.problem(getTranslation("rerun.failed"), getTranslation("rerun.failed.text")));
            }
        });
        rerunButton.addClassName("link");
        add(rerunButton, result);
    }

    private void show(DecisionReevaluation rerun) {
        Optional<DecisionModel> table = engine.models()
                .findPublicByHash(rerun.model())
                .filter(file -> rerun.finding() != DecisionReevaluation.Finding.TABLE_CHANGED)
                .flatMap(file -> DecisionModel.parseAll(new String(file, StandardCharsets.UTF_8)).stream()
                        .filter(decision -> decision.id().equals(rerun.decision()))
                        .findFirst());
        String title = table.map(decision -> decision.title(texts))
                .orElse(texts.getOrDefault("decision." + rerun.decision(), rerun.decision()));
        MessageBanner.Kind kind = switch (rerun.finding()) {
            case SAME -> MessageBanner.Kind.DONE;
            case NOT_COMPUTED -> MessageBanner.Kind.NOTE;
            case DIFFERENT, TABLE_CHANGED, VALUE_CHANGED -> MessageBanner.Kind.PROBLEM;
        };
        result.getElement().setAttribute("data-finding", rerun.finding().name());
        result.add(
                new MessageBanner(
                        kind,
                        getTranslation("rerun." + rerun.finding()),
                        getTranslation("rerun." + rerun.finding() + ".text", title, rerun.version())),
                details(rerun, table));
        table.ifPresent(decision ->
                result.add(new NativeDetails(getTranslation("rerun.table"), highlightedTable(decision, rerun))));
        Paragraph source = new Paragraph(new Span(getTranslation("rerun.source")), new Span(rerun.model()));
        source.addClassName("rerun-source");
        result.add(source);
    }

    private KeyValueList details(DecisionReevaluation rerun, Optional<DecisionModel> table) {
        KeyValueList details =
                new KeyValueList().addItem(getTranslation("rerun.rule"), formatRules(rerun.rules(), table));
        if (rerun.rulesNow().isPresent() && rerun.finding() == DecisionReevaluation.Finding.DIFFERENT) {
            details.addItem(getTranslation("rerun.rule.now"), formatRules(rerun.rulesNow(), table));
        }
        List<DecisionModel.Column> inputs = table.map(DecisionModel::inputs).orElse(List.of());
        for (int i = 0; i < rerun.inputs().size(); i++) {
            DecisionReevaluation.Input input = rerun.inputs().get(i);
            String name = i < inputs.size() ? inputs.get(i).title(texts) : input.name();
            String field = i < inputs.size() ? inputs.get(i).expression() : "";
            details.addItem(name, formatValue(field, input.state(), input.value()));
        }
        for (DecisionReevaluation.Output output : rerun.outputs()) {
            String name = table.stream()
                    .flatMap(decision -> decision.outputs().stream())
                    .filter(column -> column.expression().equals(output.name()))
                    .map(column -> column.title(texts))
                    .findFirst()
                    .orElse(output.name());
            String recorded = formatValue(output.name(), output.state(), output.value());
            String now = formatValue(output.name(), output.state(), output.now());
            boolean differs = rerun.finding() == DecisionReevaluation.Finding.DIFFERENT
                    && !output.now().equals(output.value());
            details.addItem(
                    getTranslation("rerun.output", name),
                    differs ? getTranslation("rerun.output.now", recorded, now) : recorded);
        }
        return details;
    }

    private String formatRules(Optional<List<String>> hit, Optional<DecisionModel> table) {
        if (table.filter(decision -> !decision.isTable()).isPresent()) {
            return table.get().expression();
        }
        if (hit.isEmpty() || hit.get().isEmpty()) {
            return getTranslation(hit.isEmpty() ? "transition.decision.withheld" : "transition.decision.none");
        }
        return hit.get().stream()
                .map(id -> table.stream()
                        .flatMap(decision -> decision.rules().stream())
                        .filter(rule -> rule.id().equals(id))
                        .map(rule -> rule.describe(texts))
                        .filter(description -> !description.isEmpty())
                        .findFirst()
                        .orElse(texts.getOrDefault("rule." + id, id)))
                .collect(Collectors.joining("; "));
    }

    private String formatValue(String field, DecisionReevaluation.State state, String value) {
        if (state == DecisionReevaluation.State.WITHHELD || state == DecisionReevaluation.State.CHANGED) {
            return getTranslation("rerun.value." + state);
        }
        return List.of("true", "false", "null").contains(value)
                ? getTranslation("rerun.value." + value)
                : texts.getOrDefault("option." + field + "." + value, value);
    }

    private Component highlightedTable(DecisionModel decision, DecisionReevaluation rerun) {
        DecisionTableViewer table = new DecisionTableViewer(decision, texts);
        rerun.rulesNow()
                .orElse(List.of())
                .forEach(rule -> table.markRule(rule, DecisionTableViewer.Tone.GOOD, getTranslation("rerun.applies")));
        return table;
    }
}
