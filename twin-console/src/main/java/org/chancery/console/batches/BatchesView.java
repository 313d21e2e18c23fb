package org.chancery.console.batches;

import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H1;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.router.BeforeEnterEvent;
import com.vaadin.flow.router.BeforeEnterObserver;
import com.vaadin.flow.router.Route;
import jakarta.annotation.security.RolesAllowed;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.chancery.console.access.SignedIn;
import org.chancery.console.shell.LiveChanges;
import org.chancery.console.shell.Rows;
import org.chancery.console.shell.Screen;
import org.chancery.console.shell.ShardsLeftOut;
import org.chancery.engine.EngineException;
import org.chancery.engine.Operations.Batch;
import org.chancery.engine.Shards;

/** Lists the latest batches, or shows the batch whose id is in the URL. */
@Route("batches")
@RolesAllowed({"PROCESS_OPERATOR", "AUDITOR", "ADMINISTRATOR"})
public class BatchesView extends Screen implements BeforeEnterObserver {

    private static final long serialVersionUID = 1;

    private final transient Workshop workshop;
    private final Div content = new Div();
    private final Div head = new Div();
    private transient Runnable refresh = () -> {};

    /** The ids and states of the rendered rows. Progress is updated in place. */
    private transient List<String> drawn = List.of();

    private final transient Map<String, BatchProgress> bars = new HashMap<>();

    public BatchesView(Workshop workshop, Shards shards, LiveChanges live) {
        super("batches.title");
        this.workshop = workshop;
        addClassNames("wide", "workshop");
        add(head, new ShardsLeftOut(shards, live), content);
        live.refresh(this, () -> refresh.run());
    }

    @Override
    public void beforeEnter(BeforeEnterEvent event) {
        head.removeAll();
        content.removeAll();
        event.getLocation().getQueryParameters().getSingleParameter("id").ifPresentOrElse(this::one, this::all);
    }

    private void one(String id) {
        Batch batch = workshop.operations()
                .batch(SignedIn.actor(), id)
                .orElseThrow(() -> new EngineException.NotFound("batch", id));
        head.add(
                Workshop.styled(new Anchor("batches", t("batches.title")), "back"),
                new H1(t("batch.order." + batch.request().act(), batch.total())));
        BatchPanel panel = new BatchPanel(workshop, batch);
        content.add(panel);
        refresh = panel::refresh;
    }

    private void all() {
        head.add(new H1(t("batches.title")), Workshop.styled(new Paragraph(t("batches.lead")), "lead"));
        content.add(Workshop.styled(new Div(new Paragraph(t("batches.none"))), "empty"));
        drawn = List.of();
        refresh = this::list;
        list();
    }

    private void list() {
        List<Batch> batches = workshop.operations().batches(SignedIn.actor());
        List<String> now =
                batches.stream().map(batch -> batch.id() + batch.state()).toList();
        if (!now.equals(drawn)) {
            drawn = now;
            draw(batches);
        }
        batches.forEach(batch -> bars.get(batch.id()).show(batch));
    }

    private void draw(List<Batch> batches) {
        Rows rows = new Rows(
                t("batches.title"),
                List.of(t("batch.act"), t("batch.service"), t("batch.by"), t("batch.state"), t("batch.progress")));
        bars.clear();
        Map<String, String> services = new HashMap<>();
        for (Batch batch : batches) {
            bars.put(batch.id(), new BatchProgress());
            rows.row(
                    new Anchor(
                            Workshop.address("batches", "id", batch.id()),
                            t("batch.order." + batch.request().act(), batch.total())),
                    text(services.computeIfAbsent(batch.service(), key -> workshop.service(key, getLocale()))),
                    new Div(
                            new Div(workshop.person(batch.by(), this)),
                            Workshop.styled(text(workshop.time().minute(batch.at(), getLocale())), "muted")),
                    Workshop.styled(text(t("batch.state." + batch.state())), "tag"),
                    bars.get(batch.id()));
        }
        content.removeAll();
        content.add(rows);
    }
}
