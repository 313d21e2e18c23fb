package org.chancery.console.incidents;

import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.Code;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H1;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.router.BeforeEnterEvent;
import com.vaadin.flow.router.BeforeEnterObserver;
import com.vaadin.flow.router.Route;
import jakarta.annotation.security.RolesAllowed;
import java.util.List;
import java.util.Optional;
import org.chancery.console.account.CurrentUser;
import org.chancery.console.batches.ProcessAdminContext;
import org.chancery.console.shell.AbstractConsoleView;
import org.chancery.console.shell.DataTable;
import org.chancery.console.shell.MessageBanner;
import org.chancery.console.shell.UiChangeBroadcaster;
import org.chancery.console.shell.UnavailableShardsBanner;
import org.chancery.console.shell.Widgets;
import org.chancery.engine.api.admin.ProcessAdminService.Cause;
import org.chancery.engine.api.node.ShardRegistry;
import org.chancery.engine.api.printing.PrintService;

/** Lists incidents grouped by cause, or shows the cause given in the URL. */
@Route("incidents")
@RolesAllowed({"PROCESS_OPERATOR", "ADMINISTRATOR"})
public class IncidentsView extends AbstractConsoleView implements BeforeEnterObserver {

    private final transient ProcessAdminContext context;
    private final transient ShardRegistry shards;
    private final Div header = new Div();
    private final Div content = new Div();
    private transient Runnable refresh = () -> {};
    private transient Optional<List<?>> rendered = Optional.empty();

    public IncidentsView(ProcessAdminContext context, ShardRegistry shards, UiChangeBroadcaster live) {
        super("incidents.title");
        this.context = context;
        this.shards = shards;
        addClassNames("wide", "workshop");
        add(header, new UnavailableShardsBanner(shards, live), content);
        live.subscribe(this, () -> refresh.run());
    }

    @Override
    public void beforeEnter(BeforeEnterEvent event) {
        header.removeAll();
        content.removeAll();
        event.getLocation()
                .getQueryParameters()
                .getSingleParameter("cause")
                .ifPresentOrElse(this::showCause, this::showAll);
    }

    private void showCause(String id) {
        header.add(Widgets.styled(new Anchor("incidents", t("incidents.title")), "back"));
        IncidentCausePanel panel = new IncidentCausePanel(context, id);
        content.add(panel);
        refresh = panel::refresh;
    }

    private void showAll() {
        header.add(new H1(t("incidents.title")), Widgets.lead(t("incidents.lead")));
        rendered = Optional.empty();
        refresh = this::refreshList;
        refreshList();
    }

    private void refreshList() {
        List<Cause> causes = context.adminService().causes(CurrentUser.actor());
        List<PrintService.FontIncident> fonts = shards.engines().stream()
                .flatMap(shard -> shard.service(PrintService.class).listIncidents(CurrentUser.actor()).stream())
                .toList();
        if (rendered.equals(Optional.of(List.of(causes, fonts)))) {
            return;
        }
        rendered = Optional.of(List.of(causes, fonts));
        content.removeAll();
        fonts.forEach(font -> content.add(MessageBanner.problem(
                t("incidents.font", font.documents()),
                t("incidents.font.text", font.characters(), context.time().dateTime(font.since(), getLocale())))));
        if (causes.isEmpty()) {
            if (fonts.isEmpty()) {
                content.add(Widgets.emptyState(t("incidents.none")));
            }
            return;
        }
        DataTable rows = DataTable.translated(
                "incidents.title", "incidents.step", "incidents.count", "incidents.failure", "incidents.last");
        causes.forEach(cause -> addRow(rows, cause));
        content.add(rows);
    }

    private void addRow(DataTable rows, Cause cause) {
        Anchor step = new Anchor(
                ProcessAdminContext.url("incidents", "cause", cause.id()),
                context.elementName(cause.definitionId(), cause.element(), getLocale()));
        Div failure = new Div(new Div(t("incidents.source." + cause.source())), new Code(cause.failure()));
        cause.note().ifPresent(note -> failure.add(Widgets.styled(new Paragraph(note.text()), "inset")));
        rows.addRow(
                new Div(step, Widgets.styled(new Div(context.serviceTitle(cause.service(), getLocale())), "muted")),
                Widgets.styled(text(t("batch.number", cause.count())), "stuck-count"),
                failure,
                text(context.time().dateTime(cause.last(), getLocale())));
    }
}
