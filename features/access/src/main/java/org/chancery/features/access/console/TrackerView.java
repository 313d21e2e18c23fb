package org.chancery.features.access.console;

import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H1;
import com.vaadin.flow.component.html.H2;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Section;
import com.vaadin.flow.router.BeforeEnterEvent;
import com.vaadin.flow.router.BeforeEnterObserver;
import com.vaadin.flow.router.Route;
import jakarta.annotation.security.RolesAllowed;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.chancery.console.account.CurrentUser;
import org.chancery.console.shell.AbstractConsoleView;
import org.chancery.console.shell.ActionButton;
import org.chancery.console.shell.FeedbackArea;
import org.chancery.console.shell.LabelledField;
import org.chancery.console.shell.MessageBanner;
import org.chancery.console.shell.SimpleForm;
import org.chancery.console.shell.Widgets;
import org.chancery.engine.ShardRegistry;
import org.chancery.features.access.TrackerEntry;
import org.chancery.features.access.TrackerService;

/** Shows a person who has read their data, and lets them object. The URL holds the {@code page}. */
@Route(TrackerView.ROUTE)
@RolesAllowed("APPLICANT")
public class TrackerView extends AbstractConsoleView implements BeforeEnterObserver {

    static final String ROUTE = "my-data";

    private static final int PAGE_SIZE = 20;

    private final transient AccessScreenContext context;

    TrackerView(AccessScreenContext context) {
        super("tracker.title");
        this.context = context;
    }

    @Override
    public void beforeEnter(BeforeEnterEvent event) {
        int page = event.getLocation()
                .getQueryParameters()
                .getSingleParameter("page")
                .filter(text -> text.matches("\\d{1,4}"))
                .map(Integer::parseInt)
                .orElse(0);
        List<TrackerEntry> entries = context.tracker().list(CurrentUser.actor());
        List<TrackerService.Log> logs = context.tracker().listLogs(CurrentUser.actor());
        removeAll();
        add(new H1(t("tracker.title")), Widgets.lead(t("tracker.lead")));
        if (logs.stream().noneMatch(TrackerService.Log::byIdentifier)) {
            add(Widgets.styled(new Paragraph(t("tracker.unverified")), "inset"));
        }
        if (entries.isEmpty()) {
            add(Widgets.emptyState(t("tracker.empty")));
        }
        entries.stream()
                .skip((long) page * PAGE_SIZE)
                .limit(PAGE_SIZE)
                .map(this::toCard)
                .forEach(this::add);
        Div pager = Widgets.box("pager");
        if (page > 0) {
            pager.add(new Anchor(ROUTE + "?page=" + (page - 1), t("tracker.newer")));
        }
        if (entries.size() > (page + 1) * PAGE_SIZE) {
            pager.add(new Anchor(ROUTE + "?page=" + (page + 1), t("tracker.older")));
        }
        add(pager, new H2(t("tracker.proof")), new Paragraph(t("tracker.proof.text")));
        logs.forEach(log -> add(new Paragraph(Widgets.downloadLink(
                AccessController.proofPath(log),
                t(log.byIdentifier() ? "tracker.proof.identifier" : "tracker.proof.account")
                        + (log.shard().equals(ShardRegistry.MAIN) ? "" : " (" + log.shard() + ")")))));
    }

    private Section toCard(TrackerEntry entry) {
        AccessFormatter formatter = context.formatter(entry.definitionIds(), getLocale());
        H2 heading = new H2(formatter.action(entry));
        heading.setId("entry-" + entry.id());
        Section card =
                Widgets.styled(new Section(heading, new TrackerEntryFacts(context, entry, formatter)), "access-card");
        if (entry.disclosed()) {
            Div objection = new Div();
            offerObjection(objection, entry);
            card.add(objection);
        }
        return card;
    }

    private ActionButton offerObjection(Div area, TrackerEntry entry) {
        ActionButton button = new ActionButton(t("tracker.object"), () -> askReason(area, entry));
        button.getElement().setAttribute("aria-describedby", "entry-" + entry.id());
        area.removeAll();
        area.add(button);
        return button;
    }

    private void askReason(Div area, TrackerEntry entry) {
        String key = UUID.randomUUID().toString();
        SimpleForm form = new SimpleForm(context.errors());
        LabelledField reason = form.addField(
                "objection",
                LabelledField.textArea(
                        "objection-" + entry.id(), t("tracker.object.reason"), t("tracker.object.hint")));
        form.onSubmit(t("tracker.object.send"), () -> {
            String number = context.engine()
                    .cases()
                    .start(
                            CurrentUser.actor(),
                            TrackerService.OBJECTION,
                            Map.of("entry", entry.id(), "objection", reason.value()),
                            key);
            FeedbackArea sent = new FeedbackArea();
            area.removeAll();
            area.add(sent);
            sent.show(MessageBanner.done(t("tracker.object.sent"), "", new Anchor("case/" + number, number)));
        });
        ActionButton cancel = new ActionButton(
                t("tracker.object.cancel"), () -> offerObjection(area, entry).focus());
        cancel.getElement().setAttribute("type", "button");
        form.add(cancel.plain());
        area.removeAll();
        area.add(form.focused());
    }
}
