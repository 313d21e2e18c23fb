package org.chancery.console.batches;

import com.vaadin.flow.component.UI;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.NativeDetails;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Pre;
import com.vaadin.flow.router.QueryParameters;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;
import org.chancery.console.account.CurrentUser;
import org.chancery.console.shell.KeyValueList;
import org.chancery.console.shell.MessageBanner;
import org.chancery.console.shell.Widgets;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.admin.ProcessAdminService.BatchAction;
import org.chancery.engine.api.admin.ProcessAdminService.DryRun;
import org.chancery.engine.api.admin.ProcessAdminService.Failure;
import org.chancery.engine.api.admin.ProcessAdminService.Reason;
import org.chancery.engine.api.admin.ProcessAdminService.Request;

/** Shows the dry run of a batch request, with a form that starts a batch for exactly those items. */
public record BatchLauncher(ProcessAdminContext context, Div container) {

    /** @param definitionId the definition used to resolve element names in errors */
    public void open(Request request, String service, String definitionId) {
        open(request, service, definitionId, Optional.empty());
    }

    /** @param reason a fixed reason, or empty to let the user choose */
    void open(Request request, String service, String definitionId, Optional<Reason> reason) {
        Locale locale = UI.getCurrent().getLocale();
        container.removeAll();
        try {
            DryRun dryRun = context.adminService().dryRun(CurrentUser.actor(), request);
            Div notes = new Div();
            addCases(notes, "dry-run.refused", dryRun.refused(), definitionId, locale);
            addCases(notes, "dry-run.deviations", dryRun.deviations(), definitionId, locale);
            if (!dryRun.items().isEmpty()) {
                AdminActionForm form = form(dryRun, service, notes, locale).forDefinition(definitionId);
                reason.ifPresent(form::withReason);
                form.openIn(container);
            } else if (dryRun.refused().isEmpty()) {
                String text = request.act() == BatchAction.PROPOSE ? "dry-run.no-deviations" : "dry-run.nothing.text";
                container.add(MessageBanner.note(t("dry-run.nothing"), t(text)));
            } else {
                container.add(notes);
            }
        } catch (EngineException error) {
            container.add(
                    error.details().get("element") instanceof String element
                            ? MessageBanner.problem(
                                    t("act.not-done"),
                                    context.errorMessage(error.code(), definitionId, element, locale))
                            : context.errors().banner(error, locale));
        }
    }

    /** Adds a note, and for each reason a list of the cases that it applies to. */
    private void addCases(Div notes, String key, List<Failure> cases, String definitionId, Locale locale) {
        if (cases.isEmpty()) {
            return;
        }
        notes.add(MessageBanner.note(t(key, cases.size()), t(key + ".text")));
        cases.stream()
                .collect(Collectors.groupingBy(
                        one -> context.errorMessage(one.code(), definitionId, one.element(), locale),
                        TreeMap::new,
                        Collectors.mapping(Failure::caseNumber, Collectors.joining("\n"))))
                .forEach((reason, numbers) -> notes.add(new Paragraph(reason), caseList(numbers)));
    }

    private NativeDetails caseList(String numbers) {
        Pre list = Widgets.styled(new Pre(numbers), "long-list");
        list.getElement().setAttribute("tabindex", "0");
        return new NativeDetails(t("dry-run.which"), list);
    }

    private AdminActionForm form(DryRun dryRun, String service, Div notes, Locale locale) {
        BatchAction action = dryRun.request().act();
        KeyValueList details = new BatchRequestDetails(context, dryRun.request(), service, locale)
                .addItem(
                        t("dry-run.count"),
                        Widgets.span(
                                "dry-count", t("batch.number", dryRun.items().size())));
        if (dryRun.remaining() > 0) {
            details.addItem(t("dry-run.left"), t("batch.number", dryRun.remaining()));
        }
        String numbers = dryRun.items().stream()
                .map(item -> item.caseNumber().isEmpty() ? item.id() : item.caseNumber())
                .collect(Collectors.joining("\n"));
        // one id per form, so that submitting twice creates one batch
        String id = UUID.randomUUID().toString();
        AdminActionForm form = new AdminActionForm(
                context,
                t("batch.order." + action, dryRun.items().size()),
                reason -> {
                    context.adminService().submitBatch(CurrentUser.actor(), id, dryRun, reason);
                    UI.getCurrent().navigate(BatchesView.class, QueryParameters.of("id", id));
                },
                new Paragraph(t("dry-run.lead") + " " + t("batch.effect." + action)),
                details,
                caseList(numbers),
                notes);
        return action == BatchAction.MIGRATE ? form.withConfirmation(t("migration.word")) : form;
    }

    private String t(String key, Object... parameters) {
        return container.getTranslation(key, parameters);
    }
}
