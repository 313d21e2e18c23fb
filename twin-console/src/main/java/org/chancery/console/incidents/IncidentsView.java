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
import org.chancery.console.access.SignedIn;
import org.chancery.console.batches.Workshop;
import org.chancery.console.shell.LiveChanges;
import org.chancery.console.shell.Rows;
import org.chancery.console.shell.Screen;
import org.chancery.console.shell.ShardsLeftOut;
import org.chancery.engine.Operations.Cause;
import org.chancery.engine.Shards;

/** Lists incidents grouped by cause, or shows the cause given in the URL. */
@Route("incidents")
@RolesAllowed({"PROCESS_OPERATOR", "ADMINISTRATOR"})
public class IncidentsView extends Screen implements BeforeEnterObserver {

    private static final long serialVersionUID = 1;

    private final transient Workshop workshop;
    private final Div head = new Div();
    private final Div content = new Div();
    private transient Runnable refresh = () -> {};
    private transient Optional<List<Cause>> drawn = Optional.empty();

    public IncidentsView(Workshop workshop, Shards shards, LiveChanges live) {
        super("incidents.title");
        this.workshop = workshop;
        addClassNames("wide", "workshop");
        add(head, new ShardsLeftOut(shards, live), content);
        live.refresh(this, () -> refresh.run());
    }

    @Override
    public void beforeEnter(BeforeEnterEvent event) {
        head.removeAll();
        content.removeAll();
        event.getLocation().getQueryParameters().getSingleParameter("cause").ifPresentOrElse(this::one, this::all);
    }

    private void one(String id) {
        head.add(Workshop.styled(new Anchor("incidents", t("incidents.title")), "back"));
        CausePanel panel = new CausePanel(workshop, id);
        content.add(panel);
        refresh = panel::refresh;
    }

    private void all() {
        head.add(new H1(t("incidents.title")), Workshop.styled(new Paragraph(t("incidents.lead")), "lead"));
        drawn = Optional.empty();
        refresh = this::list;
        list();
    }

    private void list() {
        List<Cause> causes = workshop.operations().causes(SignedIn.actor());
        if (drawn.equals(Optional.of(causes))) {
            return;
        }
        drawn = Optional.of(causes);
        content.removeAll();
        if (causes.isEmpty()) {
            content.add(Workshop.styled(new Div(new Paragraph(t("incidents.none"))), "empty"));
            return;
        }
        Rows rows = new Rows(
                t("incidents.title"),
                List.of(t("incidents.step"), t("incidents.count"), t("incidents.failure"), t("incidents.last")));
        causes.forEach(cause -> row(rows, cause));
        content.add(rows);
    }

    private void row(Rows rows, Cause cause) {
        Anchor step = new Anchor(
                Workshop.address("incidents", "cause", cause.id()),
                workshop.element(cause.definitionId(), cause.element(), getLocale()));
        Div failure = new Div(new Div(t("incidents.source." + cause.source())), new Code(cause.failure()));
        cause.note().ifPresent(note -> failure.add(Workshop.styled(new Paragraph(note.text()), "inset")));
        rows.row(
                new Div(step, Workshop.styled(new Div(workshop.service(cause.service(), getLocale())), "muted")),
                Workshop.styled(text(t("batch.number", cause.count())), "stuck-count"),
                failure,
                text(workshop.time().minute(cause.last(), getLocale())));
    }
}
