package org.chancery.console.intervention;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.UI;
import com.vaadin.flow.component.html.Code;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Span;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.chancery.console.account.CurrentUser;
import org.chancery.console.batches.AdminActionForm;
import org.chancery.console.batches.ProcessAdminContext;
import org.chancery.console.shell.HtmlCheckboxGroup;
import org.chancery.console.shell.KeyValueList;
import org.chancery.console.shell.LabelledField;
import org.chancery.console.shell.Widgets;
import org.chancery.engine.api.admin.ProcessAdminService;
import org.chancery.engine.api.admin.ProcessAdminService.ExecutionState;
import org.chancery.engine.api.admin.ProcessAdminService.Incident;
import org.chancery.engine.api.admin.ProcessAdminService.Modification;
import org.chancery.engine.api.admin.ProcessAdminService.Reason;
import org.chancery.engine.api.admin.ProcessAdminService.Variable;

/**
 * Opens the forms for intervening in a case. Each is based on the case state that was displayed.
 *
 * @param container the container for the open form
 * @param onDone runs after a successful action
 */
record InterventionForms(
        ProcessAdminContext context, String number, ExecutionState caseState, Div container, Runnable onDone) {

    void retry(Incident incident) {
        open(
                t("act.retry.of", number),
                reason -> adminService().retry(CurrentUser.actor(), incident.id(), reason),
                new Paragraph(t("batch.effect.RETRY")));
    }

    void edit(Variable variable) {
        LabelledField after = LabelledField.textInput("value-after", t("intervene.after"), t("intervene.after.hint"));
        open(
                t("intervene.correct.of", variable.name()),
                reason -> adminService()
                        .editVariable(
                                CurrentUser.actor(), number, variable.name(), variable.value(), after.value(), reason),
                new KeyValueList()
                        .addItem(
                                t("intervene.before"), new Code(variable.value().isEmpty() ? "–" : variable.value())),
                after);
    }

    void move() {
        Span after = new Span(names(caseState.tokens()));
        after.getElement().setAttribute("role", "status");
        HtmlCheckboxGroup cancel = new HtmlCheckboxGroup(t("intervene.cancel"), caseState.tokens(), this::name);
        HtmlCheckboxGroup start = new HtmlCheckboxGroup(t("intervene.begin"), caseState.targets(), this::name);
        Runnable preview = () -> after.setText(names(Stream.concat(
                        caseState.tokens().stream()
                                .filter(token -> !cancel.selectedValues().contains(token)),
                        start.selectedValues().stream())
                .toList()));
        cancel.onChange(preview);
        start.onChange(preview);
        open(
                t("intervene.move"),
                reason -> adminService()
                        .modify(
                                CurrentUser.actor(),
                                number,
                                new Modification(caseState.tokens(), cancel.selectedValues(), start.selectedValues()),
                                reason),
                new Paragraph(t("intervene.move.text")),
                Widgets.box("side-by-side", cancel, start),
                new KeyValueList()
                        .addItem(t("intervene.before"), names(caseState.tokens()))
                        .addItem(t("intervene.after"), after),
                deviationWarning());
    }

    void restart() {
        open(
                t("intervene.restart"),
                reason -> adminService().restart(CurrentUser.actor(), number, caseState.tokens(), reason),
                new Paragraph(t("intervene.restart.text", names(caseState.tokens()))),
                deviationWarning());
    }

    void toggleSuspension() {
        boolean suspend = !caseState.suspended();
        open(
                t(suspend ? "intervene.suspend" : "intervene.resume"),
                reason -> adminService().setCaseSuspended(CurrentUser.actor(), number, suspend, reason),
                new Paragraph(t(suspend ? "batch.effect.SUSPEND" : "batch.effect.RESUME")));
    }

    private Paragraph deviationWarning() {
        return Widgets.styled(new Paragraph(t("intervene.deviation")), "inset");
    }

    private void open(String title, Consumer<Reason> action, Component... content) {
        new AdminActionForm(context, title, action.andThen(reason -> onDone.run()), content)
                .forDefinition(caseState.definitionId())
                .openIn(container);
    }

    String names(List<String> elements) {
        return elements.isEmpty()
                ? "–"
                : elements.stream().distinct().map(this::name).collect(Collectors.joining(t("list.and")));
    }

    private String name(String element) {
        return context.elementName(
                caseState.definitionId(), element, UI.getCurrent().getLocale());
    }

    private ProcessAdminService adminService() {
        return context.adminService();
    }

    private String t(String key, Object... parameters) {
        return container.getTranslation(key, parameters);
    }
}
