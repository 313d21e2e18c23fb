package org.chancery.console.migration;

import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H1;
import com.vaadin.flow.component.html.H2;
import com.vaadin.flow.component.html.H3;
import com.vaadin.flow.component.html.NativeLabel;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.router.BeforeEnterEvent;
import com.vaadin.flow.router.BeforeEnterObserver;
import com.vaadin.flow.router.QueryParameters;
import com.vaadin.flow.router.Route;
import jakarta.annotation.security.RolesAllowed;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.chancery.console.access.SignedIn;
import org.chancery.console.batches.BatchOrder;
import org.chancery.console.batches.Workshop;
import org.chancery.console.diagram.Diagram;
import org.chancery.console.shell.Notice;
import org.chancery.console.shell.Screen;
import org.chancery.engine.EngineException;
import org.chancery.engine.Operations.Mapping;
import org.chancery.engine.Operations.Request;

/** A wizard that migrates one version's cases to a newer version. Both versions and the mapping are in the URL. */
@Route(MigrationView.ROUTE)
@RolesAllowed({"PROCESS_OPERATOR", "ADMINISTRATOR"})
public class MigrationView extends Screen implements BeforeEnterObserver {

    static final String ROUTE = "versions/migration";

    private static final long serialVersionUID = 1;

    private final transient Workshop workshop;
    private final H1 title = new H1();
    private final Div target = new Div();
    private final Diagram before = new Diagram();
    private final Diagram after = new Diagram();
    private final H3 beforeName = new H3();
    private final H3 afterName = new H3();
    private final Div mapping = new Div();
    private final Div verdict = new Div();
    private final Div acting = new Div();

    public MigrationView(Workshop workshop) {
        super("migration.title");
        this.workshop = workshop;
        addClassNames("wide", "workshop");
        add(
                Workshop.styled(new Anchor("versions", t("versions.title")), "back"),
                title,
                new H2(t("migration.step.versions")),
                target,
                Workshop.styled(new Div(new Div(beforeName, before), new Div(afterName, after)), "side-by-side"),
                new H2(t("migration.step.mapping")),
                new Paragraph(t("migration.mapping.text")),
                mapping,
                new H2(t("migration.step.preview")),
                verdict,
                acting);
    }

    static QueryParameters address(Request request) {
        Map<String, List<String>> parameters = new LinkedHashMap<>();
        parameters.put("service", List.of(request.subject()));
        parameters.put("from", List.of(String.valueOf(request.from())));
        parameters.put("to", List.of(String.valueOf(request.to())));
        new TreeMap<>(request.renamed())
                .forEach((from, to) -> parameters
                        .computeIfAbsent("map", name -> new ArrayList<>())
                        .add(from + ":" + to));
        return new QueryParameters(parameters);
    }

    private static Request request(QueryParameters address) {
        Map<String, String> renamed = new HashMap<>();
        address.getParameters("map").stream()
                .map(pair -> pair.split(":"))
                .filter(pair -> pair.length == 2)
                .forEach(pair -> renamed.put(pair[0], pair[1]));
        return Request.migration(
                address.getSingleParameter("service").orElse(""),
                number(address, "from"),
                number(address, "to"),
                renamed);
    }

    private static int number(QueryParameters address, String name) {
        return address.getSingleParameter(name)
                .filter(text -> text.matches("\\d{1,9}"))
                .map(Integer::valueOf)
                .orElse(0);
    }

    @Override
    public void beforeEnter(BeforeEnterEvent event) {
        Request request = request(event.getLocation().getQueryParameters());
        Map<Integer, String> versions = new TreeMap<>();
        workshop.engine().models().versions().stream()
                .filter(version -> version.key().equals(request.subject()))
                .forEach(version -> versions.put(version.version(), version.definitionId()));
        if (!versions.containsKey(request.from()) || !versions.containsKey(request.to())) {
            throw new EngineException.NotFound("definition", request.subject());
        }
        String from = versions.get(request.from());
        String to = versions.get(request.to());
        List<Mapping> mappings = workshop.operations().mappings(SignedIn.actor(), request);
        List<String> blocked = mappings.stream()
                .filter(one -> one.obstacle().isPresent())
                .map(Mapping::element)
                .toList();
        List.of(target, mapping, verdict, acting).forEach(Div::removeAll);
        title.setText(t("migration.of", workshop.service(request.subject(), getLocale())));
        target.add(versionChoice(request, versions.keySet()));
        beforeName.setText(t("migration.from", request.from()));
        afterName.setText(t("migration.to", request.to()));
        draw(before, from, beforeName, mappings.stream().map(Mapping::element).toList(), blocked);
        draw(
                after,
                to,
                afterName,
                mappings.stream().flatMap(one -> one.target().stream()).toList(),
                List.of());
        mapping.add(
                mappings.isEmpty()
                        ? Workshop.styled(new Div(new Paragraph(t("migration.no-cases"))), "empty")
                        : new MappingRows(workshop, request, from, to, mappings));
        verdict.add(
                blocked.isEmpty()
                        ? Workshop.styled(
                                Workshop.action(
                                        t("migration.preview"),
                                        () -> new BatchOrder(workshop, acting).open(request, request.subject(), from)),
                                "primary")
                        : new Notice(
                                Notice.Kind.PROBLEM,
                                t("migration.blocked"),
                                t("migration.blocked.text", blocked.size())));
    }

    private Div versionChoice(Request request, Set<Integer> versions) {
        Map<String, String> newer = new LinkedHashMap<>();
        versions.stream()
                .filter(version -> version > request.from())
                .forEach(version -> newer.put(String.valueOf(version), t("migration.version", version)));
        NativeLabel label = new NativeLabel(t("migration.target"));
        label.setFor("migration-target");
        Pick pick = new Pick(
                "migration-target",
                newer,
                String.valueOf(request.to()),
                to -> Request.migration(request.subject(), request.from(), Integer.parseInt(to), Map.of()));
        return Workshop.styled(new Div(label, pick), "ground-field");
    }

    private void draw(Diagram diagram, String definitionId, H3 name, List<String> tokens, List<String> blocked) {
        diagram.show(
                workshop.engine().models().diagram(definitionId),
                name.getText(),
                workshop.texts().of(definitionId, getLocale()),
                tokens,
                List.of(),
                blocked);
    }
}
