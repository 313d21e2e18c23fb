package org.chancery.console.enactment;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H2;
import com.vaadin.flow.component.html.NativeDetails;
import com.vaadin.flow.component.html.Span;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.chancery.console.shell.Choice;
import org.chancery.console.shell.Rows;
import org.chancery.console.workbench.Bench;
import org.chancery.console.workbench.OpenDraft;
import org.chancery.engine.Edition;
import org.chancery.engine.EngineException;
import org.chancery.engine.Operations.Mapping;

/** Shows how a migration would map the steps at which cases are or can be waiting. */
class MappingTable extends Div {

    private static final long serialVersionUID = 1;

    private final transient Bench bench;
    private final transient OpenDraft draft;
    private final transient Edition.Drafted revision;
    private final boolean editable;
    private final HashMap<String, String> renamed;
    private final transient Map<String, String> before;
    private final transient Map<String, String> after;

    MappingTable(Bench bench, OpenDraft draft, Edition.Drafted revision, Map<String, String> given, boolean editable) {
        this.bench = bench;
        this.draft = draft;
        this.revision = revision;
        this.editable = editable;
        this.renamed = new HashMap<>(given);
        this.after = draft.texts(getLocale());
        this.before = bench.engine().models().versions().stream()
                .filter(one -> draft.draft().base().equals(Optional.of(new Edition.Deployed(one.key(), one.version()))))
                .findFirst()
                .map(base -> bench.models().of(base.definitionId(), getLocale()))
                .orElse(Map.of());
        setId("enactment-mapping");
        show();
    }

    Map<String, String> renamed() {
        return renamed;
    }

    private void show() {
        removeAll();
        add(new H2(getTranslation("enact.mapping")));
        List<Mapping> mappings;
        try {
            mappings = bench.workbench().enactments().mappings(draft.actor(), revision, renamed);
        } catch (EngineException refusal) {
            add(bench.refusals().notice(refusal, getLocale()));
            return;
        }
        if (mappings.isEmpty()) {
            add(Words.muted(getTranslation("enact.mapping.none")));
            return;
        }
        Map<Boolean, List<Mapping>> staying = mappings.stream()
                .collect(Collectors.partitioningBy(
                        one -> one.obstacle().isEmpty() && !renamed.containsKey(one.element())));
        if (!staying.get(false).isEmpty()) {
            add(rows(staying.get(false)));
        }
        if (!staying.get(true).isEmpty()) {
            add(new NativeDetails(
                    getTranslation("enact.mapping.staying", staying.get(true).size()), rows(staying.get(true))));
        }
    }

    private Rows rows(List<Mapping> mappings) {
        Rows rows = new Rows(
                getTranslation("enact.mapping"),
                Stream.of("migration.current-step", "enact.mapping.cases", "migration.becomes", "migration.check")
                        .map(this::getTranslation)
                        .toList());
        mappings.forEach(mapping -> rows.row(
                new Span(name(before, mapping.element())),
                new Span(getTranslation("batch.number", mapping.cases())),
                editable && !mapping.choices().isEmpty()
                        ? choice(mapping)
                        : new Span(mapping.target().map(id -> name(after, id)).orElse("–")),
                check(mapping)));
        return rows;
    }

    private Component choice(Mapping mapping) {
        Map<String, String> options = new LinkedHashMap<>(Map.of("", getTranslation("migration.unmapped")));
        mapping.choices().forEach(id -> options.put(id, name(after, id)));
        Choice choice = new Choice(options, mapping.target().orElse(""));
        String id = "map-" + mapping.element();
        choice.setId(id);
        choice.getElement()
                .setAttribute("aria-label", getTranslation("migration.becomes.of", name(before, mapping.element())))
                .addPropertyChangeListener("value", change -> {
                    renamed.put(mapping.element(), choice.value());
                    renamed.values().remove("");
                    show();
                    getElement().executeJs("document.getElementById($0)?.focus()", id);
                });
        Div field = new Div(choice);
        field.addClassName("ground-field");
        return field;
    }

    private Span check(Mapping mapping) {
        Map<String, Object> details = Map.of("element", name(before, mapping.element()));
        Span check = new Span(mapping.obstacle()
                .map(code -> bench.refusals().text(code, details, Map.of(), getLocale()))
                .orElseGet(() -> getTranslation("migration.fits")));
        check.addClassName(mapping.obstacle().isPresent() ? "blocks" : "fits");
        return check;
    }

    private static String name(Map<String, String> texts, String element) {
        return texts.getOrDefault("element." + element, element);
    }
}
