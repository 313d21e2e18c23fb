package org.chancery.console.documents;

import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H2;
import com.vaadin.flow.component.html.Paragraph;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.chancery.console.shell.ModelTextCache;
import org.chancery.console.shell.Widgets;
import org.chancery.engine.api.document.DocumentService.ChecklistItem;

/** Offers the applicant an upload field for each document that their case lacks. Others see nothing. */
class MissingDocumentsPanel extends Div {

    private final transient DocumentPanelFactory context;
    private final Div uploads;
    private final ActionFeedback feedback;
    private final transient Map<String, DocumentUploadField> fields = new HashMap<>();

    MissingDocumentsPanel(DocumentPanelFactory context) {
        this.context = context;
        uploads = Widgets.box(
                "missing-documents",
                new H2(getTranslation("checklist.needed")),
                new Paragraph(getTranslation("checklist.needed.text")));
        uploads.setVisible(false);
        feedback = new ActionFeedback(context.errors);
        add(uploads, feedback);
    }

    /** Hides fields instead of removing them, because a removed field could not report the result of its upload. */
    void show(String number) {
        List<ChecklistItem> missing = context.checklist(number).stream()
                .filter(item -> item.isMissing() && item.canSupply())
                .toList();
        fields.values().forEach(field -> field.setVisible(false));
        for (ChecklistItem item : missing) {
            fields.computeIfAbsent(item.field(), key -> addField(number, item)).setVisible(true);
        }
        uploads.setVisible(!missing.isEmpty());
    }

    private DocumentUploadField addField(String number, ChecklistItem item) {
        String attached = getTranslation("checklist.attached", ModelTextCache.localize(item.labels(), getLocale()));
        DocumentUploadField field = new DocumentUploadField(
                "missing-" + item.field(), context.documentService(), number, Optional.of(item), error -> {
                    feedback.showResult(error, attached);
                    feedback.getElement().callJsFunction("focus");
                    show(number);
                });
        uploads.add(field.attachWhenChosen());
        return field;
    }
}
