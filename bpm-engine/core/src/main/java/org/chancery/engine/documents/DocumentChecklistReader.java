package org.chancery.engine.documents;

import java.sql.Connection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.chancery.engine.api.document.DocumentService.ChecklistItem;
import org.chancery.engine.api.document.DocumentService.Document;
import org.chancery.engine.api.value.CaseValueCodec;
import org.chancery.engine.gate.ActiveSchemaVersion;
import org.chancery.engine.persistence.CaseHistoryService;
import org.chancery.engine.persistence.PersonalFieldRepository;
import org.chancery.engine.rowimage.SchemaModules;
import org.chancery.engine.rowimage.SchemaVersions;
import org.chancery.engine.spi.form.FormField;
import org.chancery.engine.spi.form.FormInputValidator;
import org.chancery.engine.spi.form.FormSchema;
import org.chancery.engine.spi.privacy.PersonalValue;

/**
 * Derives a case's checklist from the file fields of its application form. That a document is needed can reveal a
 * personal answer, so only those who may open the applicant's documents get the checklist.
 */
record DocumentChecklistReader(DocumentContext context, DocumentAccessPolicy accessPolicy, CaseHistoryService history) {

    /** @param documents all documents of the case, as the viewer sees them */
    List<ChecklistItem> read(Connection connection, CaseViewer viewer, List<Document> documents) {
        Optional<FormSchema> form = findForm(connection, viewer);
        if (form.isEmpty() || viewer.file().endedAt().isPresent() || !accessPolicy.allowsAll(viewer)) {
            return List.of();
        }
        List<DocumentRow> rows = DocumentRow.findByCase(connection, viewer.caseNumber());
        return FormInputValidator.findDocuments(form.get(), answers(connection, viewer, form.get())).entrySet().stream()
                .filter(item -> !viewer.visibility()
                        .hiddenFields()
                        .contains(item.getKey().key()))
                .map(item -> new ChecklistItem(
                        item.getKey().key(),
                        context.labels(viewer.file(), item.getKey()),
                        item.getValue(),
                        viewer.isApplicant(),
                        attachedFor(item.getKey(), rows, documents)))
                .toList();
    }

    /** Returns whether this author's document counts for the field. Staff cannot tick off the applicant's checklist. */
    boolean accepts(Connection connection, CaseViewer author, String field) {
        return author.isApplicant()
                && findForm(connection, author)
                        .flatMap(form -> form.field(field))
                        .filter(FormField::takesFiles)
                        .isPresent();
    }

    /** Returns the application form if it declares documents, and all nodes can store what a document is for. */
    private Optional<FormSchema> findForm(Connection connection, CaseViewer viewer) {
        String definitionId = viewer.file().definitionId();
        return context.models()
                .files()
                .process(definitionId)
                .startForm()
                .map(key -> context.models().files().form(definitionId, key))
                .filter(form -> !form.documents().isEmpty())
                .filter(form -> ActiveSchemaVersion.of(connection, SchemaModules.CORE) > SchemaVersions.FIRST);
    }

    /** Returns the form's current values, with the types that its conditions saw in the browser. */
    private Map<String, Object> answers(Connection connection, CaseViewer viewer, FormSchema form) {
        Map<String, Object> variables = history.findVariables(viewer.file().rootId());
        Map<String, PersonalFieldRepository.Decrypted> personal =
                new PersonalFieldRepository(connection, context.keys()).findByCase(viewer.caseNumber());
        Map<String, Object> answers = new HashMap<>();
        for (FormField field : form.fields()) {
            Optional<Object> value = field.personal()
                    ? Optional.ofNullable(personal.get(field.key()))
                            .flatMap(PersonalFieldRepository.Decrypted::value)
                            .map(field::parseStored)
                            .map(CaseValueCodec::toPlain)
                    : Optional.ofNullable(variables.get(field.key()))
                            .filter(stored -> !(stored instanceof PersonalValue))
                            .map(stored -> FormInputValidator.toFormValue(field, stored));
            value.ifPresent(answer -> answers.put(field.key(), answer));
        }
        return answers;
    }

    private static List<Document> attachedFor(FormField field, List<DocumentRow> rows, List<Document> documents) {
        Set<String> ids = rows.stream()
                .filter(row -> !row.withdrawn() && row.field().equals(field.key()))
                .map(DocumentRow::id)
                .collect(Collectors.toSet());
        return documents.stream()
                .filter(document -> ids.contains(document.id()))
                .toList();
    }
}
