package org.chancery.console.form;

import com.vaadin.flow.component.UI;
import java.util.List;
import java.util.Locale;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;
import org.chancery.console.account.CurrentUser;
import org.chancery.console.shell.ErrorMessages;
import org.chancery.console.shell.FileUploadHandler;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.document.DocumentPolicy;
import org.chancery.engine.api.document.DocumentService;
import tools.jackson.databind.JsonNode;

/** Attaches the files chosen in a form's file fields to a case. Until then they stay in the browser. */
final class FormFileUploader {

    private final CaseForm form;
    private final Queue<String> failures = new ConcurrentLinkedQueue<>();
    private volatile String caseNumber = "";

    FormFileUploader(CaseForm form, DocumentService documents, ErrorMessages errors) {
        this.form = form;
        DocumentPolicy policy = documents.policy();
        Locale locale = UI.getCurrent().getLocale();
        FileUploadHandler handler = new FileUploadHandler(policy.maxBytes(), file -> {
            try {
                documents.attachFor(
                        CurrentUser.actor(), caseNumber, file.field(), file.name(), file.content(), file.about());
            } catch (EngineException.AlreadyDone attachedByEarlierAttempt) {
                // the case has the file
            } catch (EngineException error) {
                failures.add(form.getTranslation(locale, "form.problem", file.name(), errors.text(error, locale)));
            }
        });
        form.getElement()
                .setAttribute("data-largest", String.valueOf(policy.maxBytes()))
                .setAttribute("data-accept", FileUploadHandler.acceptedTypes(policy))
                .setAttribute("data-file-hint", FileUploadHandler.hint(form, policy))
                .setAttribute("data-to", handler);
    }

    /** @param done receives one message for each file that was not attached */
    void upload(String number, Consumer<List<String>> done) {
        caseNumber = number;
        failures.clear();
        form.getElement()
                .executeJs("return import(new URL('console/form-files.js', document.baseURI))"
                        + ".then((files) => files.upload(this), () => this.submittedFiles.map((file) => file.name))")
                .then(JsonNode.class, unanswered -> {
                    String lost = form.getTranslation("papers.attach.lost");
                    unanswered.forEach(
                            name -> failures.add(form.getTranslation("form.problem", name.asString(), lost)));
                    done.accept(List.copyOf(failures));
                });
    }
}
