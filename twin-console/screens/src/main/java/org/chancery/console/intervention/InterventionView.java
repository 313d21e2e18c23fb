package org.chancery.console.intervention;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.Code;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H1;
import com.vaadin.flow.component.html.H2;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.NativeDetails;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.router.BeforeEnterEvent;
import com.vaadin.flow.router.BeforeEnterObserver;
import com.vaadin.flow.router.Route;
import jakarta.annotation.security.RolesAllowed;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.chancery.console.account.CurrentUser;
import org.chancery.console.batches.ProcessAdminContext;
import org.chancery.console.cases.InterventionHistory;
import org.chancery.console.diagram.BpmnViewer;
import org.chancery.console.shell.AbstractConsoleView;
import org.chancery.console.shell.ActionButton;
import org.chancery.console.shell.DataTable;
import org.chancery.console.shell.KeyValueList;
import org.chancery.console.shell.MessageBanner;
import org.chancery.console.shell.UiChangeBroadcaster;
import org.chancery.console.shell.Widgets;
import org.chancery.engine.api.admin.ProcessAdminService.ExecutionState;
import org.chancery.engine.api.admin.ProcessAdminService.Incident;
import org.chancery.engine.api.admin.ProcessAdminService.Variable;
import org.chancery.engine.api.cases.CaseService;

/** Lets an operator modify the case given in the URL. An open form retains the state that it was opened with. */
@Route("intervene")
@RolesAllowed({"PROCESS_OPERATOR", "ADMINISTRATOR"})
public class InterventionView extends AbstractConsoleView implements BeforeEnterObserver {

    private record ViewState(ExecutionState caseState, List<CaseService.Step> steps) {}

    private final transient ProcessAdminContext context;
    private final Div header = new Div();
    private final Div feedback = new Div();
    private final BpmnViewer diagram = new BpmnViewer();
    private final Div status = new Div();
    private final Div formArea = new Div();
    private final Div below = new Div();
    private transient Optional<ViewState> shown = Optional.empty();
    private String number = "";

    public InterventionView(ProcessAdminContext context, UiChangeBroadcaster live) {
        super("intervene.title");
        this.context = context;
        addClassNames("wide", "workshop");
        add(header, feedback, Widgets.box("diagram-place", diagram), status, formArea, below);
        live.subscribe(this, this::refresh);
    }

    @Override
    public void beforeEnter(BeforeEnterEvent event) {
        number = event.getLocation()
                .getQueryParameters()
                .getSingleParameter("case")
                .orElse("");
        shown = Optional.empty();
        List.of(header, feedback, formArea).forEach(Div::removeAll);
        header.add(
                Widgets.styled(new Anchor("case/" + number, t("intervene.back")), "back"),
                Widgets.styled(new Paragraph(number), "caption", "case-number"),
                new H1(t("intervene.title")));
        refresh();
    }

    private void refresh() {
        ViewState now = new ViewState(
                context.adminService().executionState(CurrentUser.actor(), number),
                context.engine().cases().auditTrail(CurrentUser.actor(), number));
        if (shown.equals(Optional.of(now))) {
            return;
        }
        shown = Optional.of(now);
        ExecutionState caseState = now.caseState();
        InterventionForms forms = new InterventionForms(context, number, caseState, formArea, this::onActionDone);
        CaseService.View view = context.engine().cases().view(CurrentUser.actor(), number);
        diagram.show(
                context.engine().models().diagram(caseState.definitionId()),
                t("case.diagram"),
                context.texts().get(caseState.definitionId(), getLocale()),
                view.tokens(),
                view.passed(),
                view.incidents().keySet());
        showStatus(caseState, forms);
        below.removeAll();
        if (!caseState.variables().isEmpty()) {
            below.add(new H2(t("intervene.variables")), variables(caseState, forms));
        }
        below.add(
                new H2(t("intervene.history")),
                new InterventionHistory(
                        number,
                        caseState.definitionId(),
                        now.steps(),
                        context.texts(),
                        context.time(),
                        context.people()));
    }

    private void onActionDone() {
        feedback.removeAll();
        feedback.add(MessageBanner.done(t("act.done"), t("intervene.done")));
        refresh();
    }

    private void showStatus(ExecutionState caseState, InterventionForms forms) {
        String state = caseState.ended() ? "ended" : caseState.suspended() ? "suspended" : "running";
        KeyValueList details = new KeyValueList()
                .addItem(t("batch.state"), Widgets.styled(text(t("intervene.state." + state)), "tag"))
                .addItem(t("batch.version"), String.valueOf(caseState.version()));
        status.removeAll();
        status.add(details);
        if (caseState.ended()) {
            return;
        }
        details.addItem(t("intervene.current-steps"), forms.names(caseState.tokens()));
        for (Incident incident : caseState.incidents()) {
            Component retry = !incident.source().isRetryable()
                    ? text(t("incidents.by-itself"))
                    : new ActionButton(t("act.retry"), () -> forms.retry(incident));
            status.add(MessageBanner.problem(t("incidents.at", forms.names(List.of(incident.element()))), "", retry));
        }
        Div buttons = Widgets.styled(new Div(), "links", "acts");
        if (!caseState.suspended()) {
            buttons.add(
                    new ActionButton(t("intervene.move"), forms::move),
                    new ActionButton(t("intervene.restart"), forms::restart));
        }
        buttons.add(new ActionButton(
                t(caseState.suspended() ? "intervene.resume" : "intervene.suspend"), forms::toggleSuspension));
        status.add(buttons);
    }

    /** Lists the variables, editable ones first. */
    private Component variables(ExecutionState caseState, InterventionForms forms) {
        Map<Boolean, List<Variable>> locked = caseState.variables().stream()
                .collect(Collectors.partitioningBy(variable -> variable.lock().isPresent()));
        Div all = new Div(
                locked.get(false).isEmpty()
                        ? new Paragraph(t("intervene.variables.none"))
                        : variableTable(t("intervene.variables"), locked.get(false), forms));
        String others = t("intervene.locked", locked.get(true).size());
        all.add(new NativeDetails(others, variableTable(others, locked.get(true), forms)));
        return all;
    }

    private DataTable variableTable(String caption, List<Variable> variables, InterventionForms forms) {
        DataTable rows = new DataTable(caption, List.of(t("intervene.name"), t("intervene.value"), t("act.column")));
        for (Variable variable : variables) {
            NativeButton edit = new NativeButton(t("intervene.correct"), click -> forms.edit(variable));
            edit.setAriaLabel(t("intervene.correct.of", variable.name()));
            rows.addRow(
                    new Code(variable.name()),
                    new Code(variable.value().isEmpty() ? "–" : variable.value()),
                    variable.lock()
                            .<Component>map(lock -> Widgets.styled(text(t("intervene.lock." + lock)), "muted"))
                            .orElse(Widgets.styled(edit, "link")));
        }
        return rows;
    }
}
