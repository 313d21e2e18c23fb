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
import org.chancery.console.account.CurrentUser;
import org.chancery.console.batches.AdminActionForm;
import org.chancery.console.batches.BatchLauncher;
import org.chancery.console.batches.ProcessAdminContext;
import org.chancery.console.shell.AbstractConsoleView;
import org.chancery.console.shell.DataTable;
import org.chancery.console.shell.MessageBanner;
import org.chancery.console.shell.UiChangeBroadcaster;
import org.chancery.console.shell.UnavailableShardsBanner;
import org.chancery.console.shell.Widgets;
import org.chancery.engine.api.admin.ProcessAdminService.Request;
import org.chancery.engine.api.admin.ProcessAdminService.Service;
import org.chancery.engine.api.admin.ProcessAdminService.Version;
import org.chancery.engine.api.node.ShardRegistry;

/** Lists each service with the versions that its cases run on. */
@Route("versions")
@RolesAllowed({"PROCESS_OPERATOR", "ADMINISTRATOR"})
public class ServiceVersionsView extends AbstractConsoleView implements BeforeEnterObserver {

    private final transient ProcessAdminContext context;
    private final Div feedback = new Div();
    private final Div formArea = new Div();
    private final Div list = new Div();

    /** Does not refresh automatically, because counting all open cases on every change would be too costly. */
    public ServiceVersionsView(ProcessAdminContext context, ShardRegistry shards, UiChangeBroadcaster live) {
        super("versions.title");
        this.context = context;
        addClassNames("wide", "workshop");
        add(
                new H1(t("versions.title")),
                Widgets.lead(t("versions.lead")),
                new UnavailableShardsBanner(shards, live),
                feedback,
                formArea,
                list);
    }

    @Override
    public void beforeEnter(BeforeEnterEvent event) {
        refresh();
    }

    private void refresh() {
        list.removeAll();
        context.adminService().services(CurrentUser.actor()).forEach(service -> list.add(section(service)));
        if (list.getComponentCount() == 0) {
            list.add(Widgets.emptyState(t("versions.none")));
        }
    }

    private Section section(Service service) {
        String name = context.serviceTitle(service.key(), getLocale());
        DataTable rows = new DataTable(
                name, List.of(t("batch.version"), t("versions.open"), t("versions.suspended"), t("act.column")));
        Version newest = service.versions().getFirst();
        service.versions().stream()
                .filter(version -> version == newest || version.open() > 0)
                .forEach(version -> rows.addRow(
                        text(t(version == newest ? "versions.newest" : "batch.number", version.number())),
                        text(t("batch.number", version.open())),
                        text(t("batch.number", version.suspended())),
                        actions(service, version, newest)));
        String title = t(service.suspended() ? "versions.reopen" : "versions.close");
        Div applicationStatus = new Div(
                Widgets.styled(text(t(service.suspended() ? "versions.closed" : "versions.taking")), "tag"),
                Widgets.styled(
                        new NativeButton(title, click -> openServiceSuspensionForm(service, name, title)), "link"));
        // a process started by another process takes no applications
        applicationStatus.setVisible(context.engine().models().services().stream()
                .anyMatch(offered -> offered.key().equals(service.key())));
        Section section = new Section(new H2(name), Widgets.styled(applicationStatus, "links", "acts"), rows);
        section.getElement().setAttribute("data-service", service.key());
        return section;
    }

    private Div actions(Service service, Version version, Version newest) {
        Div actions = Widgets.box("links");
        if (version != newest) {
            Request request = Request.migration(service.key(), version.number(), newest.number(), Map.of());
            actions.add(new Anchor(
                    MigrationView.ROUTE + "?"
                            + MigrationView.toQueryParameters(request).getQueryString(),
                    t("versions.migrate")));
        }
        if (version.open() > version.suspended()) {
            actions.add(suspensionButton(service, version, true));
        }
        if (version.suspended() > 0) {
            actions.add(suspensionButton(service, version, false));
        }
        if (actions.getComponentCount() == 0) {
            actions.add("–");
        }
        return actions;
    }

    private NativeButton suspensionButton(Service service, Version version, boolean suspend) {
        Request request = Request.suspension(service.key(), version.number(), suspend);
        return Widgets.styled(
                new NativeButton(
                        t(suspend ? "versions.suspend" : "versions.resume"),
                        click -> new BatchLauncher(context, formArea)
                                .open(request, service.key(), version.definitionId())),
                "link");
    }

    private void openServiceSuspensionForm(Service service, String name, String title) {
        new AdminActionForm(
                        context,
                        title,
                        reason -> {
                            context.adminService()
                                    .setServiceSuspended(
                                            CurrentUser.actor(), service.key(), !service.suspended(), reason);
                            feedback.removeAll();
                            feedback.add(MessageBanner.done(t("act.done"), ""));
                            refresh();
                        },
                        new Paragraph(t(service.suspended() ? "versions.reopen.text" : "versions.close.text", name)))
                .openIn(formArea);
    }
}
