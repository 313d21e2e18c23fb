package org.chancery.console.documents;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H2;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Section;
import java.util.List;
import org.chancery.console.account.CurrentUser;
import org.chancery.console.shell.ConsoleModule;
import org.chancery.console.shell.FeedbackArea;
import org.chancery.console.shell.LabelledField;
import org.chancery.console.shell.MessageBanner;
import org.chancery.console.shell.SimpleForm;
import org.chancery.console.shell.Widgets;
import org.chancery.engine.api.cases.CaseService;
import org.chancery.engine.api.task.StandardActionService.Kind;
import org.chancery.engine.api.task.StandardActionService.Request;
import org.chancery.engine.api.task.StandardActionService.State;

/** Shows on the case page what the applicant or a colleague is asked for and which documents are missing, and takes their answer. */
class RequestAnswerPanel extends Div implements ConsoleModule.CasePanel {
    private final transient DocumentPanelFactory context;
    private final FeedbackArea feedback = new FeedbackArea();
    private final Div content = new Div();
    private final MissingDocumentsPanel missing;
    private transient List<String> shown = List.of();

    RequestAnswerPanel(DocumentPanelFactory context) {
        this.context = context;
        missing = new MissingDocumentsPanel(context);
        content.add(missing);
        add(feedback, content);
    }

    @Override
    public ConsoleModule.Placement placement() {
        return ConsoleModule.Placement.ACTIONS;
    }

    @Override
    public void show(CaseService.Summary summary, boolean current) {
        List<Request> requests = current && summary.ended().isEmpty()
                ? context.standardActions()
                        .correspondence(CurrentUser.actor(), summary.number())
                        .requests()
                : List.of();
        List<String> ids = requests.stream().map(Request::id).toList();
        if (!ids.equals(shown)) {
            shown = ids;
            content.removeAll();
            content.add(missing); // moves into the answer to a request, if there is one
            requests.forEach(request -> content.add(toSection(summary, request)));
        }
        missing.setVisible(current && summary.ended().isEmpty());
        if (missing.isVisible()) {
            missing.show(summary.number());
        }
    }

    private Section toSection(CaseService.Summary summary, Request request) {
        Section section = Widgets.styled(
                new Section(
                        new H2(getTranslation("answer." + request.kind())),
                        context.commentList(List.of(request.question()))),
                "request-answer");
        if (request.kind() == Kind.APPLICANT) {
            section.add(missing, upload(summary.number(), request.id()));
        }
        SimpleForm form = new SimpleForm(context.errors);
        LabelledField verdict = LabelledField.select(
                "verdict-" + request.id(),
                getTranslation("answer.verdict"),
                getTranslation("action.choose"),
                List.of(State.APPROVED.name(), State.REJECTED.name()),
                name -> getTranslation("answer." + name));
        if (request.kind() == Kind.APPROVAL) {
            form.addField("verdict", verdict);
        }
        LabelledField text = form.addField(
                "text",
                StandardActionPanel.textField(
                        "answer-" + request.id(),
                        getTranslation("answer.label"),
                        request.kind() == Kind.APPLICANT ? getTranslation("answer.hint") : ""));
        section.add(form.onSubmit(getTranslation("answer.send"), () -> {
            State result = request.kind() != Kind.APPROVAL
                    ? State.ANSWERED
                    : StandardActionPanel.required("verdict", verdict).equals(State.APPROVED.name())
                            ? State.APPROVED
                            : State.REJECTED;
            context.standardActions()
                    .answer(
                            CurrentUser.actor(),
                            summary.number(),
                            request.id(),
                            result,
                            StandardActionPanel.required("text", text));
            show(summary, true);
            feedback.show(MessageBanner.done(getTranslation("answer.sent"), getTranslation("answer.sent.text")));
        }));
        return section;
    }

    private Component upload(String number, String requestId) {
        ActionFeedback result = new ActionFeedback(context.errors);
        DocumentUploadField field = new DocumentUploadField(
                "file-" + requestId,
                context.documentService(),
                number,
                error -> result.showResult(error, getTranslation("answer.attached")));
        return new Div(
                new Paragraph(getTranslation("answer.documents")),
                field.answering(requestId).attachWhenChosen(),
                result);
    }
}
