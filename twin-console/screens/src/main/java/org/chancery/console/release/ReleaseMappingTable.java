package org.chancery.console.release;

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
import org.chancery.console.shell.DataTable;
import org.chancery.console.shell.HtmlSelect;
import org.chancery.console.shell.Widgets;
import org.chancery.console.workbench.DraftSession;
import org.chancery.console.workbench.WorkbenchContext;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.admin.ProcessAdminService.Mapping;
import org.chancery.engine.api.model.ModelRevisionRef;

/** Shows how a migration would map the steps at which cases are or can be waiting. */
class ReleaseMappingTable extends Div {

    private final transient WorkbenchContext context;
    private final transient DraftSession draft;
    private final transient ModelRevisionRef.DraftRevision revision;
    private final boolean editable;
    private final HashMap<String, String> overrides;
    private final transient Map<String, String> before;
    private final transient Map<String, String> after;

    ReleaseMappingTable(
            WorkbenchContext context,
            DraftSession draft,
            ModelRevisionRef.DraftRevision revision,
            Map<String, String> initial,
            boolean editable) {
        this.context = context;
        this.draft = draft;
        this.revision = revision;
        this.editable = editable;
        this.overrides = new HashMap<>(initial);
        this.after = draft.texts(getLocale());
        this.before = context.engine().models().versions().stream()
                .filter(one -> draft.draft()
                        .base()
                        .equals(Optional.of(new ModelRevisionRef.DeployedVersion(one.key(), one.version()))))
                .findFirst()
                .map(base -> context.models().get(base.definitionId(), getLocale()))
                .orElse(Map.of());
        setId("release-mapping");
        show();
    }

    Map<String, String> overrides() {
        return overrides;
    }

    private void show() {
        removeAll();
        add(new H2(getTranslation("enact.mapping")));
        List<Mapping> mappings;
        try {
            mappings = context.workbench().releases().mappings(draft.actor(), revision, overrides);
        } catch (EngineException error) {
            add(context.errors().banner(error, getLocale()));
            return;
        }
        if (mappings.isEmpty()) {
            add(Widgets.muted(getTranslation("enact.mapping.none")));
            return;
        }
        Map<Boolean, List<Mapping>> unchanged = mappings.stream()
                .collect(Collectors.partitioningBy(
                        one -> one.obstacle().isEmpty() && !overrides.containsKey(one.element())));
        if (!unchanged.get(false).isEmpty()) {
            add(table(unchanged.get(false)));
        }
        if (!unchanged.get(true).isEmpty()) {
            add(new NativeDetails(
                    getTranslation("enact.mapping.staying", unchanged.get(true).size()), table(unchanged.get(true))));
        }
    }

    private DataTable table(List<Mapping> mappings) {
        DataTable rows = DataTable.translated(
                "enact.mapping",
                "migration.current-step",
                "enact.mapping.cases",
                "migration.becomes",
                "migration.check");
        mappings.forEach(mapping -> rows.addRow(
                new Span(name(before, mapping.element())),
                new Span(getTranslation("batch.number", mapping.cases())),
                editable && !mapping.choices().isEmpty()
                        ? targetSelect(mapping)
                        : new Span(mapping.target().map(id -> name(after, id)).orElse("–")),
                checkResult(mapping)));
        return rows;
    }

    private Component targetSelect(Mapping mapping) {
        Map<String, String> options = new LinkedHashMap<>(Map.of("", getTranslation("migration.unmapped")));
        mapping.choices().forEach(id -> options.put(id, name(after, id)));
        HtmlSelect choice = new HtmlSelect(options, mapping.target().orElse(""));
        String id = "map-" + mapping.element();
        choice.setId(id);
        choice.getElement()
                .setAttribute("aria-label", getTranslation("migration.becomes.of", name(before, mapping.element())))
                .addPropertyChangeListener("value", change -> {
                    overrides.put(mapping.element(), choice.value());
                    overrides.values().remove("");
                    show();
                    getElement().executeJs("document.getElementById($0)?.focus()", id);
                });
        return Widgets.box("ground-field", choice);
    }

    private Span checkResult(Mapping mapping) {
        Map<String, Object> details = Map.of("element", name(before, mapping.element()));
        Span check = new Span(mapping.obstacle()
                .map(code -> context.errors().text(code, details, Map.of(), getLocale()))
                .orElseGet(() -> getTranslation("migration.fits")));
        check.addClassName(mapping.obstacle().isPresent() ? "blocks" : "fits");
        return check;
    }

    private static String name(Map<String, String> texts, String element) {
        return texts.getOrDefault("element." + element, element);
    }
}
