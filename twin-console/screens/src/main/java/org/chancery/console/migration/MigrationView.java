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
import org.chancery.console.account.CurrentUser;
import org.chancery.console.batches.BatchLauncher;
import org.chancery.console.batches.ProcessAdminContext;
import org.chancery.console.diagram.BpmnViewer;
import org.chancery.console.shell.AbstractConsoleView;
import org.chancery.console.shell.ActionButton;
import org.chancery.console.shell.MessageBanner;
import org.chancery.console.shell.Widgets;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.admin.ProcessAdminService.Mapping;
import org.chancery.engine.api.admin.ProcessAdminService.Request;

/** A wizard that migrates one version's cases to a newer version. Both versions and the mapping are in the URL. */
@Route(MigrationView.ROUTE)
@RolesAllowed({"PROCESS_OPERATOR", "ADMINISTRATOR"})
public class MigrationView extends AbstractConsoleView implements BeforeEnterObserver {

    static final String ROUTE = "versions/migration";

    private final transient ProcessAdminContext context;
    private final H1 title = new H1();
    private final Div target = new Div();
    private final BpmnViewer before = new BpmnViewer();
    private final BpmnViewer after = new BpmnViewer();
    private final H3 beforeName = new H3();
    private final H3 afterName = new H3();
    private final Div mapping = new Div();
    private final Div preview = new Div();
    private final Div formArea = new Div();

    public MigrationView(ProcessAdminContext context) {
        super("migration.title");
        this.context = context;
        addClassNames("wide", "workshop");
        add(
                Widgets.styled(new Anchor("versions", t("versions.title")), "back"),
                title,
                new H2(t("migration.step.versions")),
                target,
                Widgets.box("side-by-side", new Div(beforeName, before), new Div(afterName, after)),
                new H2(t("migration.step.mapping")),
                new Paragraph(t("migration.mapping.text")),
                mapping,
                new H2(t("migration.step.preview")),
                preview,
                formArea);
    }

    static QueryParameters toQueryParameters(Request request) {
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

    private static Request parseRequest(QueryParameters parameters) {
        Map<String, String> overrides = new HashMap<>();
        parameters.getParameters("map").stream()
                .map(pair -> pair.split(":"))
                .filter(pair -> pair.length == 2)
                .forEach(pair -> overrides.put(pair[0], pair[1]));
        return Request.migration(
                parameters.getSingleParameter("service").orElse(""),
                parseNumber(parameters, "from"),
                parseNumber(parameters, "to"),
                overrides);
    }

    private static int parseNumber(QueryParameters parameters, String name) {
        return parameters
                .getSingleParameter(name)
                .filter(text -> text.matches("\\d{1,9}"))
                .map(Integer::valueOf)
                .orElse(0);
    }

    @Override
    public void beforeEnter(BeforeEnterEvent event) {
        Request request = parseRequest(event.getLocation().getQueryParameters());
        Map<Integer, String> versions = new TreeMap<>();
        context.engine().models().versions().stream()
                .filter(version -> version.key().equals(request.subject()))
                .forEach(version -> versions.put(version.version(), version.definitionId()));
        if (!versions.containsKey(request.from()) || !versions.containsKey(request.to())) {
            throw new EngineException.NotFound("definition", request.subject());
        }
        String from = versions.get(request.from());
        String to = versions.get(request.to());
        List<Mapping> mappings = context.adminService().mappings(CurrentUser.actor(), request);
        List<String> blocked = mappings.stream()
                .filter(one -> one.obstacle().isPresent())
                .map(Mapping::element)
                .toList();
        List.of(target, mapping, preview, formArea).forEach(Div::removeAll);
        title.setText(t("migration.of", context.serviceTitle(request.subject(), getLocale())));
        target.add(versionSelect(request, versions.keySet()));
        beforeName.setText(t("migration.from", request.from()));
        afterName.setText(t("migration.to", request.to()));
        showDiagram(
                before,
                from,
                beforeName,
                mappings.stream().map(Mapping::element).toList(),
                blocked);
        showDiagram(
                after,
                to,
                afterName,
                mappings.stream().flatMap(one -> one.target().stream()).toList(),
                List.of());
        mapping.add(
                mappings.isEmpty()
                        ? Widgets.emptyState(t("migration.no-cases"))
                        : new MigrationMappingTable(context, request, from, to, mappings));
        preview.add(
                blocked.isEmpty()
                        ? new ActionButton(
                                        t("migration.preview"),
                                        () -> new BatchLauncher(context, formArea)
                                                .open(request, request.subject(), from))
                                .primary()
                        : MessageBanner.problem(t("migration.blocked"), t("migration.blocked.text", blocked.size())));
    }

    private Div versionSelect(Request request, Set<Integer> versions) {
        Map<String, String> newer = new LinkedHashMap<>();
        versions.stream()
                .filter(version -> version > request.from())
                .forEach(version -> newer.put(String.valueOf(version), t("migration.version", version)));
        NativeLabel label = new NativeLabel(t("migration.target"));
        label.setFor("migration-target");
        MigrationSelect select = new MigrationSelect(
                "migration-target",
                newer,
                String.valueOf(request.to()),
                to -> Request.migration(request.subject(), request.from(), Integer.parseInt(to), Map.of()));
        return Widgets.box("ground-field", label, select);
    }

    private void showDiagram(
            BpmnViewer diagram, String definitionId, H3 name, List<String> tokens, List<String> blocked) {
        diagram.show(
                context.engine().models().diagram(definitionId),
                name.getText(),
                context.texts().get(definitionId, getLocale()),
                tokens,
                List.of(),
                blocked);
    }
}
