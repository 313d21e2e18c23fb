package org.chancery.console.migration;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.Span;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.chancery.console.batches.Workshop;
import org.chancery.console.shell.Rows;
import org.chancery.engine.Operations.Mapping;
import org.chancery.engine.Operations.Request;

/** Lists each element with waiting cases, its migration target and any obstacle. */
class MappingRows extends Div {

    private static final long serialVersionUID = 1;

    private final transient Workshop workshop;
    private final transient Request request;
    private final String to;

    /** @param from the id of the source definition; {@code to} is the id of the target */
    MappingRows(Workshop workshop, Request request, String from, String to, List<Mapping> mappings) {
        this.workshop = workshop;
        this.request = request;
        this.to = to;
        Rows rows = new Rows(
                getTranslation("migration.step.mapping"),
                Stream.of("migration.current-step", "migration.cases", "migration.becomes", "migration.check")
                        .map(this::getTranslation)
                        .toList());
        for (Mapping mapping : mappings) {
            String name = workshop.element(from, mapping.element(), getLocale());
            rows.row(
                    new Span(name),
                    new Span(getTranslation("batch.number", mapping.cases())),
                    mapping.choices().isEmpty()
                            ? new Span(mapping.target().map(this::name).orElse("–"))
                            : choice(mapping, name),
                    mapping.obstacle()
                            .map(code -> Workshop.styled(
                                    new Span(workshop.refusal(code, from, mapping.element(), getLocale())), "blocks"))
                            .orElseGet(() -> Workshop.styled(new Span(getTranslation("migration.fits")), "fits")));
        }
        add(rows);
    }

    private String name(String element) {
        return workshop.element(to, element, getLocale());
    }

    private Component choice(Mapping mapping, String name) {
        Map<String, String> options = new LinkedHashMap<>(Map.of("", getTranslation("migration.unmapped")));
        mapping.choices().forEach(choice -> options.put(choice, name(choice)));
        Pick pick =
                new Pick("map-" + mapping.element(), options, mapping.target().orElse(""), target -> {
                    Map<String, String> renamed = new HashMap<>(request.renamed());
                    renamed.put(mapping.element(), target);
                    renamed.values().remove("");
                    return Request.migration(request.subject(), request.from(), request.to(), renamed);
                });
        pick.getElement().setAttribute("aria-label", getTranslation("migration.becomes.of", name));
        return Workshop.styled(new Div(pick), "ground-field");
    }
}
