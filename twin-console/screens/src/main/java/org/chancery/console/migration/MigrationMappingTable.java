package org.chancery.console.migration;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.Span;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.chancery.console.batches.ProcessAdminContext;
import org.chancery.console.shell.DataTable;
import org.chancery.console.shell.Widgets;
import org.chancery.engine.api.admin.ProcessAdminService.Mapping;
import org.chancery.engine.api.admin.ProcessAdminService.Request;

/** Lists each element with waiting cases, its migration target and any obstacle. */
class MigrationMappingTable extends Div {

    private final transient ProcessAdminContext context;
    private final transient Request request;
    private final String to;

    /** @param from the id of the source definition; {@code to} is the id of the target */
    MigrationMappingTable(
            ProcessAdminContext context, Request request, String from, String to, List<Mapping> mappings) {
        this.context = context;
        this.request = request;
        this.to = to;
        DataTable rows = DataTable.translated(
                "migration.step.mapping",
                "migration.current-step",
                "migration.cases",
                "migration.becomes",
                "migration.check");
        for (Mapping mapping : mappings) {
            String name = context.elementName(from, mapping.element(), getLocale());
            rows.addRow(
                    new Span(name),
                    new Span(getTranslation("batch.number", mapping.cases())),
                    mapping.choices().isEmpty()
                            ? new Span(mapping.target().map(this::targetName).orElse("–"))
                            : targetSelect(mapping, name),
                    mapping.obstacle()
                            .map(code -> Widgets.styled(
                                    new Span(context.errorMessage(code, from, mapping.element(), getLocale())),
                                    "blocks"))
                            .orElseGet(() -> Widgets.span("fits", getTranslation("migration.fits"))));
        }
        add(rows);
    }

    private String targetName(String element) {
        return context.elementName(to, element, getLocale());
    }

    private Component targetSelect(Mapping mapping, String name) {
        Map<String, String> options = new LinkedHashMap<>(Map.of("", getTranslation("migration.unmapped")));
        mapping.choices().forEach(choice -> options.put(choice, targetName(choice)));
        MigrationSelect select = new MigrationSelect(
                "map-" + mapping.element(), options, mapping.target().orElse(""), target -> {
                    Map<String, String> overrides = new HashMap<>(request.renamed());
                    overrides.put(mapping.element(), target);
                    overrides.values().remove("");
                    return Request.migration(request.subject(), request.from(), request.to(), overrides);
                });
        select.getElement().setAttribute("aria-label", getTranslation("migration.becomes.of", name));
        return Widgets.box("ground-field", select);
    }
}
