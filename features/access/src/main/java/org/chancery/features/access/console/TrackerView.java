package org.chancery.features.access.console;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H1;
import com.vaadin.flow.component.html.H2;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Section;
import com.vaadin.flow.router.BeforeEnterEvent;
import com.vaadin.flow.router.BeforeEnterObserver;
import com.vaadin.flow.router.QueryParameters;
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
import org.chancery.engine.api.node.ShardRegistry;
import org.chancery.features.access.TrackerEntry;
import org.chancery.features.access.TrackerService;

/** Shows a person who has read their data, and lets them object. The URL holds the {@code department}, and the entry at which the page starts, so new reads do not move it. */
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
        QueryParameters query = event.getLocation().getQueryParameters();
        String department = query.getSingleParameter("department")
                .filter(code -> code.matches("[\\w-]{1,40}"))
                .orElse("");
        List<TrackerEntry> all = context.tracker().list(CurrentUser.actor());
        List<TrackerEntry> entries = all.stream()
                .filter(entry -> department.isEmpty() || entry.department().equals(department))
                .toList();
        int first = query.getSingleParameter("from")
                .map(entries.stream().map(TrackerEntry::id).toList()::indexOf)
                .filter(index -> index > 0)
                .orElse(0);
        List<TrackerService.Log> logs = context.tracker().listLogs(CurrentUser.actor());
        removeAll();
        add(new H1(t("tracker.title")), Widgets.lead(t("tracker.lead")));
        if (logs.stream().noneMatch(TrackerService.Log::byIdentifier)) {
            add(Widgets.styled(new Paragraph(t("tracker.unverified")), "inset"));
        }
        add(createFilter(all, department));
        if (entries.isEmpty()) {
            add(Widgets.emptyState(t("tracker.empty")));
        }
        entries.stream().skip(first).limit(PAGE_SIZE).map(this::toCard).forEach(this::add);
        Div pager = Widgets.box("pager");
        String url = ROUTE + "?department=" + department + "&from=";
        if (first > 0) {
            pager.add(new Anchor(
                    first > PAGE_SIZE ? url + entries.get(first - PAGE_SIZE).id() : url, t("tracker.newer")));
        }
        if (entries.size() > first + PAGE_SIZE) {
            pager.add(new Anchor(url + entries.get(first + PAGE_SIZE).id(), t("tracker.older")));
        }
        add(pager, new H2(t("tracker.proof")), new Paragraph(t("tracker.proof.text")));
        logs.forEach(log -> add(new Paragraph(Widgets.downloadLink(
                AccessController.proofPath(log),
                t(log.byIdentifier() ? "tracker.proof.identifier" : "tracker.proof.account")
                        + (log.shard().equals(ShardRegistry.MAIN) ? "" : " (" + log.shard() + ")")))));
        add(new H2(t("vault.export.title")), new Paragraph(new Anchor(VaultView.ROUTE, t("tracker.export"))));
    }

    private Component createFilter(List<TrackerEntry> entries, String chosen) {
        List<String> departments = entries.stream()
                .map(TrackerEntry::department)
                .distinct()
                .sorted()
                .toList();
        LabelledField filter = LabelledField.select(
                "department",
                t("tracker.filter"),
                t("tracker.filter.all"),
                departments,
                code -> code.equals("public") ? t("tracker.filter.public") : Widgets.departmentName(this, code));
        filter.setValue(chosen);
        filter.onChange(() ->
                filter.getUI().ifPresent(ui -> ui.navigate(ROUTE, QueryParameters.of("department", filter.value()))));
        filter.setVisible(departments.size() > 1 || !chosen.isEmpty());
        if (!chosen.isEmpty()) {
            filter.inputElement().callJsFunction("focus");
        }
        return filter;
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
