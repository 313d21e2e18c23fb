package org.chancery.console.incidents;

import com.vaadin.flow.component.html.Code;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H1;
import com.vaadin.flow.component.html.H2;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.NativeDetails;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Pre;
import com.vaadin.flow.component.html.Span;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.chancery.console.account.CurrentUser;
import org.chancery.console.batches.AdminActionForm;
import org.chancery.console.batches.BatchLauncher;
import org.chancery.console.batches.ProcessAdminContext;
import org.chancery.console.shell.ActionButton;
import org.chancery.console.shell.DataTable;
import org.chancery.console.shell.KeyValueList;
import org.chancery.console.shell.LabelledField;
import org.chancery.console.shell.MessageBanner;
import org.chancery.console.shell.Widgets;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.admin.ProcessAdminService.Cause;
import org.chancery.engine.api.admin.ProcessAdminService.Incident;
import org.chancery.engine.api.admin.ProcessAdminService.Request;

/** Shows one incident cause: the failure, the operators' note and its incidents, to retry singly or all at once. */
class IncidentCausePanel extends Div {

    private static final int MAX_LISTED = 50;

    private final transient ProcessAdminContext context;
    private final String id;
    private final H1 title = new H1(getTranslation("incidents.title"));
    private final Div feedback = new Div();
    private final Div details = new Div();
    private final Div buttons = Widgets.styled(new Div(), "links", "acts");
    private final Div formArea = new Div();
    private final Div list = new Div();
    private final Div content = new Div();
    private final MessageBanner resolvedBanner =
            MessageBanner.done(getTranslation("incidents.gone"), getTranslation("incidents.gone.text"));
    private transient Optional<Cause> rendered = Optional.empty();

    IncidentCausePanel(ProcessAdminContext context, String id) {
        this.context = context;
        this.id = id;
        content.add(details, buttons, formArea, list, noteForm());
        add(title, feedback, resolvedBanner, content);
        refresh();
    }

    void refresh() {
        Optional<Cause> now = context.adminService().causes(CurrentUser.actor()).stream()
                .filter(cause -> cause.id().equals(id))
                .findFirst();
        resolvedBanner.setVisible(now.isEmpty());
        content.setVisible(now.isPresent());
        if (!now.equals(rendered)) {
            rendered = now;
            now.ifPresent(this::show);
        }
    }

    private void show(Cause cause) {
        Locale locale = getLocale();
        List<Incident> incidents = context.adminService().incidents(CurrentUser.actor(), id, MAX_LISTED);
        title.setText(t("incidents.at", context.elementName(cause.definitionId(), cause.element(), locale)));
        details.removeAll();
        details.add(details(cause, locale));
        incidents.stream()
                .findFirst()
                .flatMap(first -> context.adminService().stackTrace(CurrentUser.actor(), first.id()))
                .ifPresent(trace -> {
                    Pre lines = Widgets.styled(new Pre(trace), "long-list");
                    lines.getElement().setAttribute("tabindex", "0");
                    details.add(new NativeDetails(t("incidents.trace"), lines));
                });
        if (buttons.getComponentCount() == 0 && cause.source().isRetryable()) {
            buttons.add(new ActionButton(
                            t("incidents.retry-all"),
                            () -> new BatchLauncher(context, formArea)
                                    .open(Request.retry(id), cause.service(), cause.definitionId()))
                    .primary());
        }
        showIncidents(cause, incidents);
    }

    private KeyValueList details(Cause cause, Locale locale) {
        KeyValueList all = new KeyValueList()
                .addItem(t("batch.service"), context.serviceTitle(cause.service(), locale))
                .addItem(t("incidents.count"), t("batch.number", cause.count()))
                .addItem(t("incidents.source." + cause.source()), new Code(cause.failure()))
                .addItem(t("incidents.first"), context.time().dateTimeWithSeconds(cause.first(), locale))
                .addItem(t("incidents.last"), context.time().dateTimeWithSeconds(cause.last(), locale));
        cause.note().ifPresent(note -> {
            String by =
                    context.personName(note.by(), this) + " · " + context.time().dateTime(note.at(), locale);
            all.addItem(t("incidents.note"), new Div(new Div(note.text()), Widgets.styled(new Span(by), "muted")));
        });
        return all;
    }

    private void showIncidents(Cause cause, List<Incident> incidents) {
        DataTable rows = DataTable.translated("incidents.cases", "case.number", "incidents.since", "act.column");
        for (Incident incident : incidents) {
            NativeButton retry =
                    Widgets.styled(new NativeButton(t("act.retry"), click -> openRetryForm(incident)), "link");
            retry.setAriaLabel(t("act.retry.of", incident.caseNumber()));
            rows.addRow(
                    ProcessAdminContext.caseLink(incident.caseNumber()),
                    new Span(context.time().dateTimeWithSeconds(incident.at(), getLocale())),
                    !incident.source().isRetryable() ? new Span(t("incidents.by-itself")) : retry);
        }
        list.removeAll();
        list.add(new H2(t("incidents.cases")), rows);
        if (cause.count() > incidents.size()) {
            list.add(new Paragraph(t("batch.more", cause.count() - incidents.size())));
        }
    }

    private void openRetryForm(Incident incident) {
        new AdminActionForm(
                        context,
                        t("act.retry.of", incident.caseNumber()),
                        reason -> {
                            context.adminService().retry(CurrentUser.actor(), incident.id(), reason);
                            feedback.removeAll();
                            feedback.add(MessageBanner.done(t("act.done"), t("act.retry.done")));
                            refresh();
                        },
                        new Paragraph(t("batch.effect.RETRY")))
                .openIn(formArea);
    }

    private Div noteForm() {
        LabelledField text = LabelledField.reasonInput(
                "cause-note", t("incidents.note.text"), t("incidents.note.hint"), "", typed -> {});
        Div result = new Div();
        NativeButton save = new ActionButton(t("incidents.note.keep"), () -> {
            result.removeAll();
            try {
                context.adminService().saveNote(CurrentUser.actor(), id, text.value());
                text.clear();
                result.add(MessageBanner.done(t("incidents.note.kept"), ""));
                refresh();
            } catch (EngineException error) {
                result.add(context.errors().banner(error, t("act.not-done"), getLocale()));
            }
        });
        return Widgets.box("cause-note", new H2(t("incidents.note")), result, text, save);
    }

    private String t(String key, Object... parameters) {
        return getTranslation(key, parameters);
    }
}
