package org.chancery.console.documents;

import com.vaadin.flow.server.VaadinSession;
import java.util.Optional;
import java.util.function.Consumer;
import org.chancery.console.account.CurrentUser;
import org.chancery.console.shell.FileUploadField;
import org.chancery.console.shell.FileUploadHandler;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.document.DocumentPolicy;
import org.chancery.engine.api.document.DocumentService;

/** Attaches a document to a case. */
class DocumentUploadField extends FileUploadField {

    /** @param onResult called on the UI thread for each file, with the error if it was rejected */
    DocumentUploadField(
            String id, DocumentService documents, String number, Consumer<Optional<EngineException>> onResult) {
        DocumentPolicy rules = documents.policy();
        addControls(
                id,
                getTranslation("papers.attach.label"),
                FileUploadHandler.hint(this, rules) + " " + getTranslation("papers.attach.hint"),
                FileUploadHandler.acceptedTypes(rules),
                getTranslation("papers.attach"));
        setHandler(uploadHandler(documents, number, onResult), getTranslation("papers.attach.lost"));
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
}
