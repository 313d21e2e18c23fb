package org.chancery.engine.documents;

import java.sql.Connection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.chancery.engine.api.EngineException.NotPermitted;
import org.chancery.engine.api.task.StandardActionService.CorrectableAnswer;
import org.chancery.engine.deployment.DeploymentResourceCache;
import org.chancery.engine.persistence.CaseHistoryService;
import org.chancery.engine.persistence.PersonalFieldRepository;
import org.chancery.engine.persistence.SubmittedPersonalData;
import org.chancery.engine.spi.cases.CaseEntity;
import org.chancery.engine.spi.cases.CaseEventRecorder;
import org.chancery.engine.spi.cases.CaseSubjectIds;
import org.chancery.engine.spi.form.FormField;
import org.chancery.engine.spi.form.FormInputValidator;
import org.chancery.engine.spi.form.FormSchema;
import org.chancery.engine.spi.model.ModelStep;
import org.chancery.engine.spi.privacy.CaseKeyProvider;

/**
 * Corrects the application form when the applicant answers a request. Only an answer on which nothing has relied can
 * change, or the applicant could pass a check with one value and get the result for another. Requires a transaction.
 */
record AnswerCorrector(DocumentContext context, FormInputValidator input, CaseHistoryService history) {

    /** Their keys must fit into one column. */
    private static final int MAX_FIELDS = 50;

    /** Returns the answers that the applicant could correct now, in form order. */
    List<CorrectableAnswer> findCorrectable(Connection connection, CaseViewer applicant) {
        CaseEntity file = applicant.file();
        Map<String, PersonalFieldRepository.Decrypted> stored =
                new PersonalFieldRepository(connection, context.keys()).findByCase(file.number());
        return findFields(applicant).stream()
                .map(field -> new CorrectableAnswer(
                        field.key(),
                        context.labels(file, field),
                        Optional.ofNullable(stored.get(field.key()))
                                .flatMap(PersonalFieldRepository.Decrypted::value)
                                .orElse("")))
                .toList();
    }

    /**
     * @param corrections new values by field key
     * @throws NotPermitted if a field cannot be corrected
     */
    void correct(Connection connection, CaseViewer applicant, Map<String, String> corrections) {
        CaseEntity file = applicant.file();
        List<FormField> fields = findFields(applicant).stream()
                .filter(field -> corrections.containsKey(field.key()))
                .toList();
        if (fields.size() < corrections.size()) {
            throw new NotPermitted("task.answer-final", Map.of());
        }
        FormSchema form = new FormSchema("", fields);
        SubmittedPersonalData values = SubmittedPersonalData.of(
                form, input.validate(form, corrections), CaseSubjectIds.of(file), key -> true, list -> new TreeMap<>());
        Map<String, String> commitments = values.store(
                new PersonalFieldRepository(connection, context.keys()),
                file.number(),
                new CaseKeyProvider(context.keys()).requireExisting(values.persons()));
        new CaseEventRecorder(connection, file.rootId()).recordEntered(commitments);
    }

    /** Returns the labels of fields of the application form, each by language tag. */
    List<Map<String, String>> labels(CaseEntity file, List<String> keys) {
        return keys.stream()
                .flatMap(key -> findForm(file).flatMap(form -> form.field(key)).stream())
                .map(field -> context.labels(file, field))
                .toList();
    }

    private List<FormField> findFields(CaseViewer applicant) {
        CaseEntity file = applicant.file();
        DeploymentResourceCache files = context.models().files();
        Map<String, ModelStep> steps = files.process(file.definitionId()).steps();
        List<ModelStep> passed = history.findActivities(file.rootId()).stream()
                .map(run -> steps.get(run.element())) // null for a multi-instance body, or a step of an old version
                .toList();
        Optional<FormSchema> form = findForm(file);
        if (form.isEmpty() || !isBeforeAnyDecision(passed)) {
            return List.of();
        }
        Set<String> used = new HashSet<>(applicant.visibility().hiddenFields());
        passed.forEach(step -> used.addAll(files.stepTerms(file.definitionId(), step.id())));
        form.get()
                .allFields()
                .flatMap(field -> field.limits().hiddenIf().stream())
                .forEach(condition -> used.addAll(condition.variableNames()));
        return form.get().fields().stream()
                .filter(field -> isPlainText(field) && !used.contains(field.key()))
                .limit(MAX_FIELDS)
                .toList();
    }

    /** The task that asks must be the case's first, because a person may rely on any answer, and so may these steps. */
    private static boolean isBeforeAnyDecision(List<ModelStep> passed) {
        return passed.stream().allMatch(Objects::nonNull)
                && passed.stream().noneMatch(step -> step.lasting() || step.kind() == ModelStep.Kind.CALL)
                && passed.stream()
                                .filter(step -> step.kind() == ModelStep.Kind.TASK)
                                .count()
                        == 1;
    }

    /** Excludes whatever identifies someone, comes from elsewhere, or is about another person. */
    private static boolean isPlainText(FormField field) {
        return field.takesPersonal()
                && field.kind() == FormField.Kind.TEXT
                && field.subject().equals(FormField.APPLICANT)
                && !field.takesFiles()
                && field.check().isEmpty()
                && field.lookup().isEmpty()
                && field.fromAccount().isEmpty()
                && field.limits().requiredIf().isEmpty()
                && field.limits().hiddenIf().isEmpty();
    }

    private Optional<FormSchema> findForm(CaseEntity file) {
        DeploymentResourceCache files = context.models().files();
        return files.process(file.definitionId()).startForm().map(key -> files.form(file.definitionId(), key));
    }
}
