package org.chancery.console.models;

import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.Code;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H1;
import com.vaadin.flow.component.html.H2;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.router.BeforeEnterEvent;
import com.vaadin.flow.router.BeforeEnterObserver;
import com.vaadin.flow.router.QueryParameters;
import com.vaadin.flow.router.Route;
import com.vaadin.flow.router.RouterLink;
import jakarta.annotation.security.RolesAllowed;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.chancery.console.account.DisplayNameResolver;
import org.chancery.console.diagram.BpmnViewer;
import org.chancery.console.documentation.DocumentationLinks;
import org.chancery.console.shell.AbstractConsoleView;
import org.chancery.console.shell.DataTable;
import org.chancery.console.shell.DateTimeFormats;
import org.chancery.console.shell.ModelTextCache;
import org.chancery.console.shell.UiChangeBroadcaster;
import org.chancery.console.shell.Widgets;
import org.chancery.engine.api.model.ModelRevisionRef;
import org.chancery.engine.api.model.ModelService;
import org.chancery.engine.api.node.Engine;

/** Lists all deployed versions and shows the diagram of the one selected in the URL. */
@Route("models")
@RolesAllowed({"ANALYST", "ADMINISTRATOR"})
public class ModelsView extends AbstractConsoleView implements BeforeEnterObserver {

    private static final int SHORT_HASH_LENGTH = 16;

    private final transient Engine engine;
    private final transient ModelTextCache texts;
    private final transient DateTimeFormats time;
    private final transient DisplayNameResolver people;
    private final Div versions = new Div();
    private final Div diagramArea = new Div();
    private String selectedId = "";

    public ModelsView(
            Engine engine,
            ModelTextCache texts,
            DateTimeFormats time,
            DisplayNameResolver people,
            UiChangeBroadcaster live) {
        super("models.title");
        this.engine = engine;
        this.texts = texts;
        this.time = time;
        this.people = people;
        addClassName("wide");
        Paragraph lead = Widgets.lead(t("models.lead"));
        add(
                new H1(t("models.title")),
                lead,
                new Paragraph(new Anchor("workbench", t("models.change"))),
                versions,
                diagramArea);
        live.subscribe(this, this::showVersions);
    }

    @Override
    public void beforeEnter(BeforeEnterEvent event) {
        selectedId = event.getLocation()
                .getQueryParameters()
                .getSingleParameter("version")
                .orElse("");
        showVersions();
        showDiagram();
        if (!selectedId.isEmpty()) {
            diagramArea.getElement().executeJs("this.scrollIntoView()"); // the list may be longer than the window
        }
    }

    private void showVersions() {
        versions.removeAll();
        List<ModelService.Version> all = engine.models().versions();
        if (all.isEmpty()) {
            versions.add(new Paragraph(t("models.none")));
            return;
        }
        DataTable rows = DataTable.translated(
                "models.versions",
                "models.process",
                "models.version",
                "models.state",
                "models.deployed",
                "models.by",
                "models.hash",
                "documentation.column");
        Set<String> newest = new HashSet<>();
        for (ModelService.Version version : all) {
            rows.addRow(
                    link(version),
                    text(String.valueOf(version.version())),
                    text(t(newest.add(version.key()) ? "models.inforce" : "models.earlier")),
                    text(time.dateTime(version.deployedAt(), getLocale())),
                    text(deployerName(version)),
                    shortHash(version.sha256()),
                    new DocumentationLinks(new ModelRevisionRef.DeployedVersion(version.key(), version.version())));
        }
        versions.add(rows);
    }

    private RouterLink link(ModelService.Version version) {
        RouterLink link = new RouterLink(title(version), ModelsView.class);
        link.setQueryParameters(QueryParameters.simple(Map.of("version", version.definitionId())));
        return link;
    }

    private String title(ModelService.Version version) {
        return texts.get(version.definitionId(), getLocale()).getOrDefault("title", version.key());
    }

    private String deployerName(ModelService.Version version) {
        return version.deployedBy().isEmpty()
                ? t("person.engine")
                : people.name(version.deployedBy(), getLocale()).orElseGet(() -> t("person.unnamed"));
    }

    private static Code shortHash(String sha256) {
        Code code = new Code(sha256.substring(0, Math.min(SHORT_HASH_LENGTH, sha256.length())) + "…");
        code.setTitle(sha256);
        code.addClassName("hash");
        return code;
    }

    private void showDiagram() {
        diagramArea.removeAll();
        List<ModelService.Version> all = engine.models().versions();
        Optional<ModelService.Version> shown = all.stream()
                .filter(version -> version.definitionId().equals(selectedId))
                .findFirst()
                .or(() -> all.stream().findFirst());
        shown.ifPresent(version -> {
            BpmnViewer diagram = new BpmnViewer();
            String name = t("models.drawing", title(version), String.valueOf(version.version()));
            diagramArea.add(new H2(name), diagram);
            diagram.show(
                    engine.models().diagram(version.definitionId()),
                    name,
                    texts.get(version.definitionId(), getLocale()),
                    List.of(),
                    List.of(),
                    List.of());
        });
    }
}
