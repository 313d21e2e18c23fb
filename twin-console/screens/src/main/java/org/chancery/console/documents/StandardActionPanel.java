package org.chancery.console.documents;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H3;
import com.vaadin.flow.component.html.NativeDetails;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Section;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.chancery.console.account.CurrentUser;
import org.chancery.console.shell.ActionButton;
import org.chancery.console.shell.FeedbackArea;
import org.chancery.console.shell.LabelledField;
import org.chancery.console.shell.MessageBanner;
import org.chancery.console.shell.ModelTextCache;
import org.chancery.console.shell.SimpleForm;
import org.chancery.console.shell.Widgets;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.account.UserAccount;
import org.chancery.engine.api.document.DocumentService;
import org.chancery.engine.api.task.StandardAction;
import org.chancery.engine.api.task.StandardActionService;
import org.chancery.engine.api.task.StandardActionService.Kind;
import org.chancery.engine.api.task.StandardActionService.Options;
import org.chancery.engine.api.task.StandardActionService.Request;

/** Shows a staff task's requests and their answers, and offers the standard actions to its assignee. */
public class StandardActionPanel extends Div {
    private final transient DocumentPanelFactory context;
    private final transient StandardActionService service;
    private final String taskId;
    private final String caseNumber;
    private final transient UnaryOperator<String> stepNames;
    private final transient Consumer<MessageBanner> onTaskEnded;
    private final transient Runnable onCorrected;
    private final FeedbackArea feedback = new FeedbackArea();
    private final Div requests = new Div();
    private final Div forms = new Div();
    private transient Options shown;
    private LabelledField requestText;
    private String proposedText = "";

    StandardActionPanel(
            DocumentPanelFactory context,
            String taskId,
            String caseNumber,
            UnaryOperator<String> stepNames,
            Consumer<MessageBanner> onTaskEnded,
            Runnable onCorrected) {
        this.context = context;
        this.service = context.standardActions();
        this.taskId = taskId;
        this.caseNumber = caseNumber;
        this.stepNames = stepNames;
        this.onTaskEnded = onTaskEnded;
        this.onCorrected = onCorrected;
        forms.addClassName("standard-actions");
        add(feedback, requests);
        refresh();
        context.live.subscribe(this, this::refresh);
    }

    /** Returns the actions' forms, which belong beside the task's own form and are not a child of this panel. */
    public Component forms() {
        return forms;
    }

    /** Keeps the forms, and what was typed into them, unless the available actions have changed. */
    private void refresh() {
        Options now;
        try {
            now = service.options(CurrentUser.actor(), taskId);
        } catch (EngineException taskHasEnded) { // the task's own panel reports that
            return;
        }
        if (shown != null && now.countCorrections() > shown.countCorrections()) {
            shown = now;
            onCorrected.run();
            return;
        }
        if (shown == null || !now.actions().equals(shown.actions())) {
            showForms(now);
        }
        if (!now.equals(shown)) {
            requests.removeAll();
            now.requests()
                    .forEach(request ->
                            requests.add(describe(request, !now.actions().isEmpty())));
        }
        shown = now;
        if (now.actions().contains(StandardAction.REQUEST)) {
            proposeRequestText();
        }
    }

    /** Names the missing documents in the request, unless the user has written their own text. */
    private void proposeRequestText() {
        String missing = context.checklist(caseNumber).stream()
                .filter(DocumentService.ChecklistItem::isMissing)
                .map(item -> ModelTextCache.localize(item.labels(), getLocale()))
                .collect(Collectors.joining("\n"));
        String text = missing.isEmpty() ? "" : getTranslation("action.request.missing") + "\n" + missing;
        if (!text.equals(proposedText) && requestText.value().equals(proposedText)) {
            requestText.setValue(text);
            proposedText = text;
        }
    }

    private Component describe(Request request, boolean isAssignee) {
        String title = getTranslation("request." + request.kind(), context.nameOf(request.to(), getLocale()));
        Section section = Widgets.styled(new Section(new H3(title)), "task-request");
        if (request.kind() != Kind.REWORK) {
            String due = request.due()
                    .map(date -> context.time.dateTime(date, getLocale()))
                    .orElse("");
            String key = "request.state." + request.state();
            boolean open = request.state() == StandardActionService.State.OPEN;
            section.add(new Paragraph(
                    Widgets.span("tag", getTranslation(open && !due.isEmpty() ? key + ".until" : key, due))));
        }
        section.add(context.commentList(request.answer()
                .map(answer -> List.of(request.question(), answer))
                .orElse(List.of(request.question()))));
        if (!request.corrected().isEmpty()) {
            String fields = request.corrected().stream()
                    .map(labels -> ModelTextCache.localize(labels, getLocale()))
                    .collect(Collectors.joining(" · "));
            section.add(MessageBanner.note(getTranslation("request.corrected"), fields));
        }
        if (isAssignee && request.state() == StandardActionService.State.OPEN) {
            section.add(new ActionButton(
                            getTranslation("request.withdraw"),
                            () -> feedback.report(context.errors, () -> {
                                service.withdrawRequest(CurrentUser.actor(), taskId, request.id());
                                confirm("request.withdrawn");
                            }))
                    .plain());
        }
        return section;
    }

    private void showForms(Options options) {
        forms.removeAll();
        if (options.actions().contains(StandardAction.REQUEST)) {
            forms.add(requestForm());
        }
        if (options.actions().contains(StandardAction.SEND_BACK)) {
            forms.add(sendBackForm(options.earlierSteps()));
        }
        List<UserAccount> colleagues = context.mentions.colleaguesOf(CurrentUser.actor());
        if (options.actions().contains(StandardAction.CONSULT) && !colleagues.isEmpty()) {
            forms.add(consultForm(colleagues));
        }
    }

    private Component requestForm() {
        SimpleForm form = new SimpleForm(context.errors);
        LabelledField text = addText(form, "request");
        requestText = text;
        proposedText = "";
        return disclosure("request", form, () -> {
            service.askApplicant(CurrentUser.actor(), taskId, required("text", text));
            confirm("action.request.done");
        });
    }

    private Component sendBackForm(List<String> steps) {
        SimpleForm form = new SimpleForm(context.errors);
        LabelledField step = addSelect(form, "send-back", "step", steps, stepNames);
        LabelledField text = addText(form, "send-back");
        return disclosure("send-back", form, () -> {
            service.sendBack(CurrentUser.actor(), taskId, required("step", step), required("text", text));
            onTaskEnded.accept(MessageBanner.done(
                    getTranslation("action.send-back.done"),
                    getTranslation("action.send-back.done.text", stepNames.apply(step.value()))));
        });
    }

    private Component consultForm(List<UserAccount> colleagues) {
        SimpleForm form = new SimpleForm(context.errors);
        List<String> ids = colleagues.stream().map(UserAccount::personId).toList();
        LabelledField person = addSelect(form, "consult", "colleague", ids, id -> context.nameOf(id, getLocale()));
        LabelledField kind = addSelect(
                form,
                "consult",
                "kind",
                List.of(Kind.OPINION.name(), Kind.APPROVAL.name()),
                name -> getTranslation("action.consult." + name));
        LabelledField text = addText(form, "consult");
        return disclosure("consult", form, () -> {
            Actor colleague = colleagues
                    .get(Math.max(0, ids.indexOf(required("colleague", person))))
                    .actor();
            boolean forApproval = required("kind", kind).equals(Kind.APPROVAL.name());
            service.askColleague(CurrentUser.actor(), taskId, colleague, forApproval, required("text", text));
            text.clear();
            confirm("action.consult.done");
        });
    }

    private LabelledField addSelect(
            SimpleForm form, String action, String name, List<String> values, UnaryOperator<String> labels) {
        String label = getTranslation("action." + action + "." + name);
        return form.addField(
                name,
                LabelledField.select(action + "-" + name, label, getTranslation("action.choose"), values, labels));
    }

    private LabelledField addText(SimpleForm form, String action) {
        return form.addField(
                "text",
                textField(
                        action + "-text",
                        getTranslation("action." + action + ".label"),
                        getTranslation("action." + action + ".hint")));
    }

    static LabelledField textField(String id, String label, String hint) {
        return LabelledField.textArea(id, label, hint)
                .with("maxlength", String.valueOf(DocumentService.MAX_COMMENT_LENGTH));
    }

    /** @param name the field's name in its form */
    static String required(String name, LabelledField field) {
        if (field.value().isEmpty()) {
            throw new EngineException.InvalidInput(name, "field.required", Map.of());
        }
        return field.value();
    }

    private NativeDetails disclosure(String action, SimpleForm form, Runnable submit) {
        form.onSubmit(getTranslation("action." + action + ".send"), submit);
        NativeDetails details = new NativeDetails(getTranslation("action." + action), form);
        details.getElement().setAttribute("data-action", action);
        return details;
    }

    private void confirm(String key) {
        refresh();
        feedback.show(MessageBanner.done(getTranslation(key), ""));
    }
}
