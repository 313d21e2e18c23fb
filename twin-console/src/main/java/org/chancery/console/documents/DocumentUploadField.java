package org.chancery.console.documents;

import com.vaadin.flow.component.AttachEvent;
import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.HasComponents;
import com.vaadin.flow.component.Tag;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.NativeLabel;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Span;
import com.vaadin.flow.dom.Element;
import com.vaadin.flow.server.VaadinSession;
import java.util.Optional;
import java.util.function.Consumer;
import org.chancery.console.account.CurrentUser;
import org.chancery.console.shell.FileUploadHandler;
import org.chancery.console.shell.Widgets;
import org.chancery.engine.DocumentPolicy;
import org.chancery.engine.DocumentService;
import org.chancery.engine.EngineException;

/** A native file input with a button. {@code papers.js} posts the file to this element's URL. */
@Tag("chancery-upload")
class DocumentUploadField extends Component implements HasComponents {

    private static final String ID = "document-file";

    /** @param onResult called on the UI thread for each file, with the error if it was rejected */
    DocumentUploadField(
            DocumentService documents,
            String number,
            DataSubjectSelector subjects,
            Consumer<Optional<EngineException>> onResult) {
        DocumentPolicy rules = documents.policy();
        NativeLabel label = new NativeLabel(getTranslation("papers.attach.label"));
        label.setFor(ID);
        Paragraph hint =
                new Paragraph(FileUploadHandler.hint(this, rules) + " " + getTranslation("papers.attach.hint"));
        hint.setId(ID + "-hint");
        hint.addClassName("hint");
        add(subjects, label, hint);
        getElement()
                .appendChild(new Element("input")
                        .setAttribute("type", "file")
                        .setAttribute("id", ID)
                        .setAttribute("accept", FileUploadHandler.acceptedTypes(rules))
                        .setAttribute("aria-describedby", ID + "-hint"));
        NativeButton send = Widgets.styled(new NativeButton(getTranslation("papers.attach")), "action");
        Span state = new Span();
        state.getElement().setAttribute("role", "status");
        add(send, state);
        getElement()
                .setAttribute("data-largest", String.valueOf(rules.maxBytes()))
                .setAttribute("data-choose", getTranslation("papers.attach.choose"))
                .setAttribute("data-sending", getTranslation("papers.attach.sending"))
                .setAttribute("data-lost", getTranslation("papers.attach.lost"))
                .setAttribute("data-to", uploadHandler(documents, number, onResult));
    }

    private FileUploadHandler uploadHandler(
            DocumentService documents, String number, Consumer<Optional<EngineException>> onResult) {
        return new FileUploadHandler(documents.policy().maxBytes(), file -> {
            // the selection is sent with the file, as the latest checkbox update may not have arrived
            Optional<EngineException> error = ActionFeedback.catchError(() ->
                    documents.attachAbout(CurrentUser.actor(), number, file.name(), file.content(), file.about()));
            VaadinSession.getCurrent().access(() -> getUI().ifPresent(ui -> ui.access(() -> onResult.accept(error))));
        });
    }

    @Override
    protected void onAttach(AttachEvent attached) {
        attached.getUI().getPage().addJavaScript("context://console/papers.js");
    }
}
