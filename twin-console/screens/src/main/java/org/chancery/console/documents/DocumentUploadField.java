package org.chancery.console.documents;

import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.server.VaadinSession;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.chancery.console.account.CurrentUser;
import org.chancery.console.shell.FileUploadField;
import org.chancery.console.shell.FileUploadHandler;
import org.chancery.console.shell.LabelledField;
import org.chancery.console.shell.ModelTextCache;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.document.DocumentPolicy;
import org.chancery.engine.api.document.DocumentService;
import org.chancery.engine.api.document.DocumentService.ChecklistItem;

/** Attaches a document to a case. */
class DocumentUploadField extends FileUploadField {

    private final String inputId;
    private transient volatile Optional<String> target;
    private final Div choice = new Div();
    private transient List<String> offered = List.of();

    /** Creates a field for any document. */
    DocumentUploadField(
            String id, DocumentService documents, String number, Consumer<Optional<EngineException>> onResult) {
        this(id, documents, number, Optional.empty(), onResult);
    }

    /** Makes the files answer a request, so that the task that has asked may open them. */
    DocumentUploadField answering(String requestId) {
        target = Optional.of(requestId);
        return this;
    }

    /** @param onResult called on the UI thread for each file, with the error if it was rejected */
    DocumentUploadField(
            String id,
            DocumentService documents,
            String number,
            Optional<ChecklistItem> item,
            Consumer<Optional<EngineException>> onResult) {
        inputId = id;
        target = item.map(ChecklistItem::field);
        add(choice);
        DocumentPolicy rules = documents.policy();
        addControls(
                id,
                item.map(one -> ModelTextCache.localize(one.labels(), getLocale()))
                        .orElseGet(() -> getTranslation("papers.attach.label")),
                FileUploadHandler.hint(this, rules)
                        + (item.isPresent() ? "" : " " + getTranslation("papers.attach.hint")),
                FileUploadHandler.acceptedTypes(rules),
                getTranslation("papers.attach"));
        setHandler(uploadHandler(documents, number, onResult), getTranslation("papers.attach.lost"));
    }

    /** Lets the applicant say which item of the checklist a file is for. */
    void offerItems(List<ChecklistItem> checklist) {
        Map<String, String> labels = new LinkedHashMap<>();
        checklist.stream()
                .filter(ChecklistItem::canSupply)
                .forEach(item -> labels.put(item.field(), ModelTextCache.localize(item.labels(), getLocale())));
        List<String> fields = List.copyOf(labels.keySet());
        if (fields.equals(offered)) {
            return;
        }
        offered = fields;
        choice.removeAll();
        if (!fields.isEmpty()) {
            choice.add(LabelledField.select(
                    inputId + "-item",
                    getTranslation("checklist.item"),
                    getTranslation("checklist.other"),
                    fields,
                    labels::get));
        }
    }

    /** Sends a file as soon as it is chosen. It would otherwise be lost if the user overlooks the button. */
    DocumentUploadField attachWhenChosen() {
        getElement().setAttribute("data-at-once", true);
        getElement()
                .executeJs(
                        "this.querySelector('input[type=file]').onchange = () => this.querySelector('button').click()");
        return this;
    }

    private FileUploadHandler uploadHandler(
            DocumentService documents, String number, Consumer<Optional<EngineException>> onResult) {
        return new FileUploadHandler(documents.policy().maxBytes(), file -> {
            // the selection is sent with the file, as the latest checkbox update may not have arrived
            Optional<EngineException> error = ActionFeedback.catchError(() -> documents.attachFor(
                    CurrentUser.actor(),
                    number,
                    target.orElse(file.field()),
                    file.name(),
                    file.content(),
                    file.about()));
            VaadinSession.getCurrent().access(() -> getUI().ifPresent(ui -> ui.access(() -> onResult.accept(error))));
        });
    }
}
