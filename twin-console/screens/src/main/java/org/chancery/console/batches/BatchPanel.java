package org.chancery.console.batches;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H2;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Span;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.chancery.console.account.CurrentUser;
import org.chancery.console.shell.ActionButton;
import org.chancery.console.shell.DataTable;
import org.chancery.console.shell.KeyValueList;
import org.chancery.console.shell.Widgets;
import org.chancery.engine.api.Actor.Role;
import org.chancery.engine.api.admin.ProcessAdminService.Batch;
import org.chancery.engine.api.admin.ProcessAdminService.BatchAction;
import org.chancery.engine.api.admin.ProcessAdminService.BatchControl;
import org.chancery.engine.api.admin.ProcessAdminService.DryRun;
import org.chancery.engine.api.admin.ProcessAdminService.Failure;
import org.chancery.engine.api.admin.ProcessAdminService.Reason;
import org.chancery.engine.api.admin.ProcessAdminService.Request;
import org.chancery.engine.api.admin.ProcessAdminService.State;
import org.chancery.engine.api.model.ModelService;

/** Shows a batch as it runs. Only changed parts are redrawn, so that buttons do not vanish during a click. */
class BatchPanel extends Div {

    private static final int MAX_FAILURES = 200;

    private final transient ProcessAdminContext context;
    private final String id;
    private final Paragraph state = Widgets.styled(new Paragraph(), "batch-state");
    private final BatchProgressBar progress = new BatchProgressBar();
    private final Div buttons = Widgets.styled(new Div(), "links", "acts");
    private final Div next = Widgets.styled(new Div(), "links", "acts");
    private final Div formArea = new Div();
    private final Div failed = new Div();
    private transient List<BatchControl> offered = List.of();
    private transient List<Failure> listed = List.of();

    BatchPanel(ProcessAdminContext context, Batch batch) {
        this.context = context;
        this.id = batch.id();
        state.getElement().setAttribute("role", "status");
        KeyValueList details = new BatchRequestDetails(context, batch.request(), batch.service(), getLocale())
                .addItem(getTranslation("act.ground"), getTranslation("act.ground." + batch.ground()))
                .addItem(getTranslation("batch.by"), context.personName(batch.by(), this))
                .addItem(getTranslation("batch.at"), context.time().dateTimeWithSeconds(batch.at(), getLocale()));
        add(state, progress, buttons, next, formArea, details, failed);
        show(batch);
    }

    void refresh() {
        context.adminService().findBatch(CurrentUser.actor(), id).ifPresent(this::show);
    }

    private void show(Batch batch) {
        String now = getTranslation("batch.state." + batch.state());
        if (!now.equals(state.getText())) {
            state.setText(now);
            showFollowUps(batch);
        }
        progress.show(batch);
        List<Failure> failures = context.adminService().failures(CurrentUser.actor(), id);
        List<BatchControl> possible = Stream.of(BatchControl.values())
                .filter(control -> canStart(batch.request().act()))
                .filter(control ->
                        control.isAllowedIn(batch.state()) && (control != BatchControl.REPEAT || !failures.isEmpty()))
                .toList();
        if (!possible.equals(offered)) {
            offered = possible;
            buttons.removeAll();
            possible.forEach(control -> buttons.add(
                    new ActionButton(getTranslation("batch.steer." + control), () -> openControlForm(batch, control))));
        }
        if (!failures.equals(listed)) {
            listed = failures;
            showFailures(batch, failures);
        }
    }

    /** Only decides what the UI offers; the engine enforces permissions. */
    private static boolean canStart(BatchAction action) {
        return CurrentUser.actor().hasRole(Role.ADMINISTRATOR)
                || CurrentUser.actor().hasRole(action.recordsDeviations() ? Role.AUDITOR : Role.PROCESS_OPERATOR);
    }

    /** Once the batch ends, offers a batch for the remaining items and the next step in recording its changes. */
    private void showFollowUps(Batch batch) {
        next.removeAll();
        if (batch.state() == State.RUNNING || batch.state() == State.PAUSED) {
            return;
        }
        BatchAction action = batch.request().act();
        if (!action.recordsDeviations() && (batch.total() >= DryRun.MAX_ITEMS || batch.state() == State.CANCELLED)) {
            addFollowUp("batch.next.rest", batch, batch.request(), Optional.empty());
        }
        if (action == BatchAction.MIGRATE) {
            addFollowUp("batch.next.PROPOSE", batch, Request.proposal(batch), Optional.empty());
        }
        if (action == BatchAction.PROPOSE) {
            addFollowUp("batch.next.CONFIRM", batch, Request.confirmation(batch), Optional.of(batch.ground()));
        }
    }

    private void addFollowUp(String key, Batch after, Request request, Optional<Reason> reason) {
        if (canStart(request.act())) {
            next.add(new ActionButton(
                    getTranslation(key),
                    () -> new BatchLauncher(context, formArea)
                            .open(
                                    request,
                                    after.service(),
                                    findDefinitionId(after).orElse(""),
                                    reason)));
        }
    }

    private void openControlForm(Batch batch, BatchControl control) {
        AdminActionForm form = new AdminActionForm(
                context,
                getTranslation("batch.steer." + control),
                reason -> {
                    context.adminService().controlBatch(CurrentUser.actor(), id, control, reason);
                    refresh();
                },
                new Paragraph(getTranslation("batch.steer." + control + ".text")));
        // both approvers must record the same reason for all cases
        boolean fixedReason =
                control == BatchControl.REPEAT && batch.request().act().recordsDeviations();
        (fixedReason ? form.withReason(batch.ground()) : form).openIn(formArea);
    }

    private void showFailures(Batch batch, List<Failure> failures) {
        failed.removeAll();
        if (failures.isEmpty()) {
            return;
        }
        String title = getTranslation("batch.failures", failures.size());
        DataTable rows = new DataTable(title, List.of(getTranslation("case.number"), getTranslation("batch.why")));
        Optional<String> definition = findDefinitionId(batch);
        failures.stream()
                .limit(MAX_FAILURES)
                .forEach(failure ->
                        rows.addRow(link(failure.caseNumber()), new Span(failureMessage(failure, definition))));
        failed.add(new H2(title), rows);
        if (failures.size() > MAX_FAILURES) {
            failed.add(new Paragraph(getTranslation("batch.more", failures.size() - MAX_FAILURES)));
        }
    }

    /** Auditors cannot intervene in a case, so they get a link to the case page instead. */
    private static Component link(String number) {
        return number.isEmpty() || canStart(BatchAction.RETRY)
                ? ProcessAdminContext.caseLink(number)
                : Widgets.styled(new Anchor("case/" + number, number), "case-number");
    }

    private String failureMessage(Failure failure, Optional<String> definition) {
        return definition
                .map(found -> context.errorMessage(failure.code(), found, failure.element(), getLocale()))
                .orElseGet(() -> context.errors().text(failure.code(), Map.of(), Map.of(), getLocale()));
    }

    private Optional<String> findDefinitionId(Batch batch) {
        return context.engine().models().versions().stream()
                .filter(version -> version.key().equals(batch.service())
                        && version.version() == batch.request().from())
                .map(ModelService.Version::definitionId)
                .findFirst();
    }
}
