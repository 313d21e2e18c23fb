package org.chancery.console.batches;

import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H1;
import com.vaadin.flow.router.BeforeEnterEvent;
import com.vaadin.flow.router.BeforeEnterObserver;
import com.vaadin.flow.router.Route;
import jakarta.annotation.security.RolesAllowed;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.chancery.console.account.CurrentUser;
import org.chancery.console.shell.AbstractConsoleView;
import org.chancery.console.shell.DataTable;
import org.chancery.console.shell.UiChangeBroadcaster;
import org.chancery.console.shell.UnavailableShardsBanner;
import org.chancery.console.shell.Widgets;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.admin.ProcessAdminService.Batch;
import org.chancery.engine.api.node.ShardRegistry;

/** Lists the latest batches, or shows the batch whose id is in the URL. */
@Route("batches")
@RolesAllowed({"PROCESS_OPERATOR", "AUDITOR", "ADMINISTRATOR"})
public class BatchesView extends AbstractConsoleView implements BeforeEnterObserver {

    private final transient ProcessAdminContext context;
    private final Div content = new Div();
    private final Div header = new Div();
    private transient Runnable refresh = () -> {};

    /** The ids and states of the rendered rows. Progress is updated in place. */
    private transient List<String> rendered = List.of();

    private final transient Map<String, BatchProgressBar> bars = new HashMap<>();

    public BatchesView(ProcessAdminContext context, ShardRegistry shards, UiChangeBroadcaster live) {
        super("batches.title");
        this.context = context;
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
                .getSingleParameter("id")
                .ifPresentOrElse(this::showBatch, this::showAll);
    }

    private void showBatch(String id) {
        Batch batch = context.adminService()
                .findBatch(CurrentUser.actor(), id)
                .orElseThrow(() -> new EngineException.NotFound("batch", id));
        header.add(
                Widgets.styled(new Anchor("batches", t("batches.title")), "back"),
                new H1(t("batch.order." + batch.request().act(), batch.total())));
        BatchPanel panel = new BatchPanel(context, batch);
        content.add(panel);
        refresh = panel::refresh;
    }

    private void showAll() {
        header.add(new H1(t("batches.title")), Widgets.lead(t("batches.lead")));
        content.add(Widgets.emptyState(t("batches.none")));
        rendered = List.of();
        refresh = this::refreshList;
        refreshList();
    }

    private void refreshList() {
        List<Batch> batches = context.adminService().batches(CurrentUser.actor());
        List<String> now =
                batches.stream().map(batch -> batch.id() + batch.state()).toList();
        if (!now.equals(rendered)) {
            rendered = now;
            render(batches);
        }
        batches.forEach(batch -> bars.get(batch.id()).show(batch));
    }

    private void render(List<Batch> batches) {
        DataTable rows = DataTable.translated(
                "batches.title", "batch.act", "batch.service", "batch.by", "batch.state", "batch.progress");
        bars.clear();
        Map<String, String> services = new HashMap<>();
        for (Batch batch : batches) {
            bars.put(batch.id(), new BatchProgressBar());
            rows.addRow(
                    new Anchor(
                            ProcessAdminContext.url("batches", "id", batch.id()),
                            t("batch.order." + batch.request().act(), batch.total())),
                    text(services.computeIfAbsent(batch.service(), key -> context.serviceTitle(key, getLocale()))),
                    new Div(
                            new Div(context.personName(batch.by(), this)),
                            Widgets.styled(text(context.time().dateTime(batch.at(), getLocale())), "muted")),
                    Widgets.styled(text(t("batch.state." + batch.state())), "tag"),
                    bars.get(batch.id()));
        }
        content.removeAll();
        content.add(rows);
    }
}
