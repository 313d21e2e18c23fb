package org.chancery.console.documents;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H2;
import com.vaadin.flow.component.html.H3;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Section;
import com.vaadin.flow.component.html.Span;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.chancery.console.account.CurrentUser;
import org.chancery.console.shell.ActionButton;
import org.chancery.console.shell.ConsoleModule;
import org.chancery.console.shell.FeedbackArea;
import org.chancery.console.shell.LabelledField;
import org.chancery.console.shell.MessageBanner;
import org.chancery.console.shell.ModelTextCache;
import org.chancery.console.shell.SimpleForm;
import org.chancery.console.shell.Widgets;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.cases.CaseService;
import org.chancery.engine.api.document.DocumentService;
import org.chancery.engine.api.document.DocumentService.Document;
import org.chancery.engine.api.task.StandardActionService;
import org.chancery.engine.api.task.StandardActionService.CorrectableAnswer;
import org.chancery.engine.api.task.StandardActionService.Correspondence;
import org.chancery.engine.api.task.StandardActionService.Kind;
import org.chancery.engine.api.task.StandardActionService.Request;
import org.chancery.engine.api.task.StandardActionService.State;

/** Shows on the case page what the applicant or a colleague is asked for and which documents are missing, and takes their answer. */
class RequestAnswerPanel extends Div implements ConsoleModule.CasePanel {
    /** The name of the answer's own field. It cannot be the key of a field in the application form. */
    private static final String TEXT = "answer text";

    private final transient DocumentPanelFactory context;
    private final FeedbackArea feedback = new FeedbackArea();
    private final Div content = new Div();
    private final MissingDocumentsPanel missing;
    private final ActionFeedback uploadResult;
    private final Div attached = Widgets.box("answer-files");
    private transient List<String> shown = List.of();
    private transient List<Document> shownDocuments = List.of();

    RequestAnswerPanel(DocumentPanelFactory context) {
        this.context = context;
        missing = new MissingDocumentsPanel(context);
        uploadResult = new ActionFeedback(context.errors);
        content.add(missing);
        add(feedback, content);
    }

    @Override
    public ConsoleModule.Placement placement() {
        return ConsoleModule.Placement.ACTIONS;
    }

    @Override
    public void show(CaseService.Summary summary, boolean current) {
        Correspondence now = current && summary.ended().isEmpty()
                ? context.standardActions().correspondence(CurrentUser.actor(), summary.number())
                : new Correspondence(List.of(), List.of(), false, List.of());
        List<Request> requests = now.requests();
        List<String> ids = requests.stream().map(Request::id).toList();
        if (!ids.equals(shown)) {
            shown = ids;
            content.removeAll();
            content.add(missing); // moves into the answer to a request, if there is one
            requests.forEach(request -> content.add(toSection(summary, request, now.correctable())));
        }
        requests.stream()
                .filter(request -> request.kind() == Kind.APPLICANT)
                .findFirst()
                .ifPresent(request -> showAttached(summary.number(), request));
        missing.setVisible(current && summary.ended().isEmpty());
        if (missing.isVisible()) {
            missing.show(summary.number());
        }
    }

    private Section toSection(CaseService.Summary summary, Request request, List<CorrectableAnswer> correctable) {
        Section section = Widgets.styled(
                new Section(
                        new H2(getTranslation("answer." + request.kind())),
                        context.commentList(List.of(request.question()))),
                "request-answer");
        if (request.kind() == Kind.APPLICANT) {
            section.add(missing, upload(summary.number(), request), attached);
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
        Supplier<Map<String, String>> corrections = addCorrections(form, request, correctable);
        LabelledField text = form.addField(
                TEXT,
                StandardActionPanel.textField(
                        "answer-" + request.id(),
                        getTranslation("answer.label"),
                        request.kind() == Kind.APPLICANT ? getTranslation("answer.hint") : ""));
        section.add(form.onSubmit(getTranslation("answer.send"), () -> {
            String answer = StandardActionPanel.required(TEXT, text);
            Actor actor = CurrentUser.actor();
            StandardActionService service = context.standardActions();
            if (request.kind() == Kind.APPLICANT) {
                service.answerWithCorrections(actor, summary.number(), request.id(), answer, corrections.get());
            } else {
                State result = request.kind() == Kind.OPINION
                        ? State.ANSWERED
                        : StandardActionPanel.required("verdict", verdict).equals(State.APPROVED.name())
                                ? State.APPROVED
                                : State.REJECTED;
                service.answer(actor, summary.number(), request.id(), result, answer);
            }
            show(summary, true);
            feedback.show(MessageBanner.done(getTranslation("answer.sent"), getTranslation("answer.sent.text")));
        }));
        return section;
    }

    /** Adds a field for each answer, and returns those that the applicant has changed. */
    private Supplier<Map<String, String>> addCorrections(
            SimpleForm form, Request request, List<CorrectableAnswer> answers) {
        if (!answers.isEmpty()) {
            form.add(new H3(getTranslation("answer.correct")), Widgets.hint(getTranslation("answer.correct.hint")));
        }
        Map<CorrectableAnswer, LabelledField> fields = new HashMap<>();
        for (CorrectableAnswer answer : answers) {
            String label = ModelTextCache.localize(answer.labels(), getLocale());
            LabelledField field = LabelledField.textArea(request.id() + "-" + answer.field(), label, "")
                    .with("rows", "2");
            field.setValue(answer.value());
            fields.put(answer, form.addField(answer.field(), field));
        }
        return () -> answers.stream()
                .filter(answer ->
                        !fields.get(answer).value().equals(answer.value().strip()))
                .collect(Collectors.toMap(
                        CorrectableAnswer::field, answer -> fields.get(answer).value()));
    }

    private Component upload(String number, Request request) {
        DocumentUploadField field =
                new DocumentUploadField("file-" + request.id(), context.documentService(), number, error -> {
                    uploadResult.showResult(error, getTranslation("answer.attached"));
                    showAttached(number, request);
                });
        return new Div(
                new Paragraph(getTranslation("answer.documents")),
                field.answering(request.id()).attachWhenChosen(),
                uploadResult);
    }

    /** Lists the files that the applicant has added since the request, so that they can remove a wrong one. */
    private void showAttached(String number, Request request) {
        Actor applicant = CurrentUser.actor();
        List<Document> documents = context.documentService().documentSet(applicant, number).documents().stream()
                .filter(document -> document.state() == DocumentService.State.SHOWN
                        && document.by().equals(applicant.personId())
                        && !document.at().isBefore(request.question().at()))
                .toList();
        if (documents.equals(shownDocuments)) {
            return;
        }
        shownDocuments = documents;
        attached.removeAll();
        for (Document document : documents) {
            ActionButton remove = new ActionButton(getTranslation("answer.remove"), () -> {
                uploadResult.runAndFocus(
                        () -> context.documentService().withdrawDocument(CurrentUser.actor(), number, document.id()),
                        getTranslation("answer.removed", document.name()));
                showAttached(number, request);
            });
            remove.setAriaLabel(getTranslation("answer.remove") + " " + document.name());
            attached.add(new Paragraph(new Span(document.name()), remove.plain()));
        }
    }
}
