package org.chancery.console.migration;

import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H1;
import com.vaadin.flow.component.html.H2;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Section;
import com.vaadin.flow.router.BeforeEnterEvent;
import com.vaadin.flow.router.BeforeEnterObserver;
import com.vaadin.flow.router.Route;
import jakarta.annotation.security.RolesAllowed;
import java.util.List;
import java.util.Map;
import org.chancery.console.access.SignedIn;
import org.chancery.console.batches.ActForm;
import org.chancery.console.batches.BatchOrder;
import org.chancery.console.batches.Workshop;
import org.chancery.console.shell.LiveChanges;
import org.chancery.console.shell.Notice;
import org.chancery.console.shell.Rows;
import org.chancery.console.shell.Screen;
import org.chancery.console.shell.ShardsLeftOut;
import org.chancery.engine.Operations.Request;
import org.chancery.engine.Operations.Service;
import org.chancery.engine.Operations.Version;
import org.chancery.engine.Shards;

/** Lists each service with the versions that its cases run on. */
@Route("versions")
@RolesAllowed({"PROCESS_OPERATOR", "ADMINISTRATOR"})
public class VersionsView extends Screen implements BeforeEnterObserver {

    private static final long serialVersionUID = 1;

    private final transient Workshop workshop;
    private final Div told = new Div();
    private final Div acting = new Div();
    private final Div list = new Div();

    /** Does not refresh automatically, because counting all open cases on every change would be too costly. */
    public VersionsView(Workshop workshop, Shards shards, LiveChanges live) {
        super("versions.title");
        this.workshop = workshop;
        addClassNames("wide", "workshop");
        add(
                new H1(t("versions.title")),
                Workshop.styled(new Paragraph(t("versions.lead")), "lead"),
                new ShardsLeftOut(shards, live),
                told,
                acting,
                list);
    }

    @Override
    public void beforeEnter(BeforeEnterEvent event) {
        show();
    }

    private void show() {
        list.removeAll();
        workshop.operations().services(SignedIn.actor()).forEach(service -> list.add(section(service)));
        if (list.getComponentCount() == 0) {
            list.add(Workshop.styled(new Div(new Paragraph(t("versions.none"))), "empty"));
        }
    }

    private Section section(Service service) {
        String name = workshop.service(service.key(), getLocale());
        Rows rows = new Rows(
                name, List.of(t("batch.version"), t("versions.open"), t("versions.suspended"), t("act.column")));
        Version newest = service.versions().getFirst();
        service.versions().stream()
                .filter(version -> version == newest || version.open() > 0)
                .forEach(version -> rows.row(
                        text(t(version == newest ? "versions.newest" : "batch.number", version.number())),
                        text(t("batch.number", version.open())),
                        text(t("batch.number", version.suspended())),
                        acts(service, version, newest)));
        String title = t(service.suspended() ? "versions.reopen" : "versions.close");
        Div intake = new Div(
                Workshop.styled(text(t(service.suspended() ? "versions.closed" : "versions.taking")), "tag"),
                Workshop.styled(new NativeButton(title, click -> ask(service, name, title)), "link"));
        // a process started by another process takes no applications
        intake.setVisible(workshop.engine().models().services().stream()
                .anyMatch(offered -> offered.key().equals(service.key())));
        Section section = new Section(new H2(name), Workshop.styled(intake, "links", "acts"), rows);
        section.getElement().setAttribute("data-service", service.key());
        return section;
    }

    private Div acts(Service service, Version version, Version newest) {
        Div acts = Workshop.styled(new Div(), "links");
        if (version != newest) {
            Request bare = Request.migration(service.key(), version.number(), newest.number(), Map.of());
            acts.add(new Anchor(
                    MigrationView.ROUTE + "?" + MigrationView.address(bare).getQueryString(), t("versions.migrate")));
        }
        if (version.open() > version.suspended()) {
            acts.add(suspension(service, version, true));
        }
        if (version.suspended() > 0) {
            acts.add(suspension(service, version, false));
        }
        if (acts.getComponentCount() == 0) {
            acts.add("–");
        }
        return acts;
    }

    private NativeButton suspension(Service service, Version version, boolean halt) {
        Request request = Request.suspension(service.key(), version.number(), halt);
        return Workshop.styled(
                new NativeButton(
                        t(halt ? "versions.suspend" : "versions.resume"),
                        click -> new BatchOrder(workshop, acting).open(request, service.key(), version.definitionId())),
                "link");
    }

    private void ask(Service service, String name, String title) {
        new ActForm(
                        workshop,
                        title,
                        ground -> {
                            workshop.operations()
                                    .suspendService(SignedIn.actor(), service.key(), !service.suspended(), ground);
                            told.removeAll();
                            told.add(new Notice(Notice.Kind.DONE, t("act.done"), ""));
                            show();
                        },
                        new Paragraph(t(service.suspended() ? "versions.reopen.text" : "versions.close.text", name)))
                .openIn(acting);
    }
}
