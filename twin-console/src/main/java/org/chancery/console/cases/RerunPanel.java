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
import org.chancery.console.access.SignedIn;
import org.chancery.console.diagram.DecisionTable;
import org.chancery.console.shell.Facts;
import org.chancery.console.shell.Notice;
import org.chancery.engine.Decision;
import org.chancery.engine.Engine;
import org.chancery.engine.EngineException;
import org.chancery.engine.Rerun;

/** A button that re-evaluates a recorded decision, and the result. */
class RerunPanel extends Div {

    private static final long serialVersionUID = 1;

    private final transient Engine engine;
    private final transient Map<String, String> texts;
    private final Div found = new Div();

    /**
     * @param texts the service's texts
     * @param nth zero-based index of the decision in the record
     */
    RerunPanel(Engine engine, Map<String, String> texts, String number, long leaf, int nth) {
        this.engine = engine;
        this.texts = texts;
        addClassName("rerun");
        NativeButton again = new NativeButton(getTranslation("rerun.start"), click -> {
            found.removeAll();
            try {
                show(engine.cases().rerun(SignedIn.actor(), number, leaf).get(nth));
            } catch (EngineException unanswered) {
                found.add(new Notice(
                        Notice.Kind.PROBLEM, getTranslation("rerun.failed"), getTranslation("rerun.failed.text")));
            }
        });
        again.addClassName("link");
        add(again, found);
    }

    private void show(Rerun rerun) {
        Optional<Decision> table = engine.models()
                .publicByHash(rerun.model())
                .filter(file -> rerun.finding() != Rerun.Finding.TABLE_CHANGED)
                .flatMap(file -> Decision.in(new String(file, StandardCharsets.UTF_8)).stream()
                        .filter(decision -> decision.id().equals(rerun.decision()))
                        .findFirst());
        String title = table.map(decision -> decision.title(texts))
                .orElse(texts.getOrDefault("decision." + rerun.decision(), rerun.decision()));
        Notice.Kind kind = switch (rerun.finding()) {
            case SAME -> Notice.Kind.DONE;
            case NOT_COMPUTED -> Notice.Kind.NOTE;
            case DIFFERENT, TABLE_CHANGED, VALUE_CHANGED -> Notice.Kind.PROBLEM;
        };
        found.getElement().setAttribute("data-finding", rerun.finding().name());
        found.add(
                new Notice(
                        kind,
                        getTranslation("rerun." + rerun.finding()),
                        getTranslation("rerun." + rerun.finding() + ".text", title, rerun.version())),
                facts(rerun, table));
        table.ifPresent(
                decision -> found.add(new NativeDetails(getTranslation("rerun.table"), marked(decision, rerun))));
        Paragraph source = new Paragraph(new Span(getTranslation("rerun.source")), new Span(rerun.model()));
        source.addClassName("rerun-source");
        found.add(source);
    }

    private Facts facts(Rerun rerun, Optional<Decision> table) {
        Facts facts = new Facts().fact(getTranslation("rerun.rule"), rules(rerun.rules(), table));
        if (rerun.rulesNow().isPresent() && rerun.finding() == Rerun.Finding.DIFFERENT) {
            facts.fact(getTranslation("rerun.rule.now"), rules(rerun.rulesNow(), table));
        }
        List<Decision.Column> inputs = table.map(Decision::inputs).orElse(List.of());
        for (int i = 0; i < rerun.inputs().size(); i++) {
            Rerun.Input input = rerun.inputs().get(i);
            String name = i < inputs.size() ? inputs.get(i).title(texts) : input.name();
            String field = i < inputs.size() ? inputs.get(i).expression() : "";
            facts.fact(name, value(field, input.state(), input.value()));
        }
        for (Rerun.Output output : rerun.outputs()) {
            String name = table.stream()
                    .flatMap(decision -> decision.outputs().stream())
                    .filter(column -> column.expression().equals(output.name()))
                    .map(column -> column.title(texts))
                    .findFirst()
                    .orElse(output.name());
            String then = value(output.name(), output.state(), output.value());
            String now = value(output.name(), output.state(), output.now());
            boolean differs =
                    rerun.finding() == Rerun.Finding.DIFFERENT && !output.now().equals(output.value());
            facts.fact(
                    getTranslation("rerun.output", name),
                    differs ? getTranslation("rerun.output.now", then, now) : then);
        }
        return facts;
    }

    private String rules(Optional<List<String>> hit, Optional<Decision> table) {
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
                        .map(rule -> rule.words(texts))
                        .filter(words -> !words.isEmpty())
                        .findFirst()
                        .orElse(texts.getOrDefault("rule." + id, id)))
                .collect(Collectors.joining("; "));
    }

    private String value(String field, Rerun.State state, String value) {
        if (state == Rerun.State.WITHHELD || state == Rerun.State.CHANGED) {
            return getTranslation("rerun.value." + state);
        }
        return List.of("true", "false", "null").contains(value)
                ? getTranslation("rerun.value." + value)
                : texts.getOrDefault("option." + field + "." + value, value);
    }

    private Component marked(Decision decision, Rerun rerun) {
        DecisionTable table = new DecisionTable(decision, texts);
        rerun.rulesNow()
                .orElse(List.of())
                .forEach(rule -> table.markRule(rule, DecisionTable.Tone.GOOD, getTranslation("rerun.applies")));
        return table;
    }
}
