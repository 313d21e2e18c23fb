package org.chancery.engine.documents;

import java.sql.Connection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.chancery.engine.account.AssurancePolicy;
import org.chancery.engine.api.EngineException.NotPermitted;
import org.chancery.engine.api.account.AssuranceRequirement;
import org.chancery.engine.api.task.StandardActionService.CorrectableAnswer;
import org.chancery.engine.deployment.DeploymentResourceCache;
import org.chancery.engine.model.ControlTermScanner;
import org.chancery.engine.model.graph.GraphSearch;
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
import org.chancery.engine.spi.model.ProcessMetadata;
import org.chancery.engine.spi.privacy.CaseKeyProvider;

/**
 * Corrects the application form when the applicant answers a request. Only an answer on which nothing has relied can
 * change, or the applicant could pass a check with one value and get the result for another. Requires a transaction.
 */
record AnswerCorrector(
        DocumentContext context, FormInputValidator input, AssurancePolicy assurance, CaseHistoryService history) {

    /** Their keys must fit into one column. */
    private static final int MAX_FIELDS = 50;

    /** After these, steps that the case's history does not show yet may read any answer. */
    private static final Set<ModelStep.Kind> OPAQUE_KINDS =
            Set.of(ModelStep.Kind.CALL, ModelStep.Kind.PARALLEL, ModelStep.Kind.LINK);

    /** Returns the answers that the applicant could correct now, in form order. */
    List<CorrectableAnswer> findCorrectable(Connection connection, CaseViewer applicant) {
        CaseEntity file = applicant.file();
        Map<String, PersonalFieldRepository.Decrypted> stored =
                new PersonalFieldRepository(connection, context.keys()).findByCase(file.number());
        return findFields(connection, applicant).stream()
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
     * @throws NotPermitted if a field cannot be corrected, or the account is no longer verified as the process requires
     */
    void correct(Connection connection, CaseViewer applicant, Map<String, String> corrections) {
        CaseEntity file = applicant.file();
        SubmittedPersonalData values = preview(connection, applicant, corrections);
        Map<String, String> commitments = values.store(
                new PersonalFieldRepository(connection, context.keys()),
                file.number(),
                new CaseKeyProvider(context.keys()).requireExisting(values.persons()));
        new CaseEventRecorder(connection, file.rootId()).recordEntered(commitments);
    }

    /** Returns what {@link #correct} would store. */
    SubmittedPersonalData preview(Connection connection, CaseViewer applicant, Map<String, String> corrections) {
        CaseEntity file = applicant.file();
        List<FormField> fields = findFields(connection, applicant).stream()
                .filter(field -> corrections.containsKey(field.key()))
                .toList();
        if (fields.size() < corrections.size()) {
            throw new NotPermitted("task.answer-final", Map.of());
        }
        AssuranceRequirement required =
                context.models().files().process(file.definitionId()).assurance();
        assurance.requireIdentity(required, applicant.actor(), List.of(), Map.of());
        FormSchema form = new FormSchema("", fields);
        return SubmittedPersonalData.of(
                form, input.validate(form, corrections), CaseSubjectIds.of(file), key -> true, list -> new TreeMap<>());
    }

    /** Returns the labels of fields of the application form, each by language tag. */
    List<Map<String, String>> labels(CaseEntity file, List<String> keys) {
        return keys.stream()
                .flatMap(key -> findForm(file).flatMap(form -> form.field(key)).stream())
                .map(field -> context.labels(file, field))
                .toList();
    }

    private List<FormField> findFields(Connection connection, CaseViewer applicant) {
        CaseEntity file = applicant.file();
        DeploymentResourceCache files = context.models().files();
        ProcessMetadata process = files.process(file.definitionId());
        List<ModelStep> passed = history.findActivities(file.rootId()).stream()
                .map(run -> process.steps().get(run.element())) // null for a multi-instance body
                .toList();
        Optional<FormSchema> form = findForm(file);
        // A password must not be enough to change where money goes, and another version may have read any answer.
        if (form.isEmpty()
                || process.assurance().payout()
                || wasMigrated(connection, file)
                || !isBeforeAnyDecision(passed)) {
            return List.of();
        }
        List<ModelStep> relying =
                Stream.concat(passed.stream(), findConcurrent(process, passed)).toList();
        if (relying.stream().anyMatch(step -> step.lasting() || OPAQUE_KINDS.contains(step.kind()))) {
            return List.of();
        }
        Set<String> used = new HashSet<>(applicant.visibility().hiddenFields());
        relying.forEach(step -> used.addAll(files.stepTerms(file.definitionId(), step.id())));
        form.get()
                .allFields()
                .flatMap(field -> field.limits().hiddenIf().stream())
                .forEach(condition -> used.addAll(condition.variableNames()));
        return form.get().fields().stream()
                .filter(field ->
                        isPlainText(field) && !used.contains(field.key()) && !used.contains(ControlTermScanner.ANY))
                .limit(MAX_FIELDS)
                .toList();
    }

    private static boolean wasMigrated(Connection connection, CaseEntity file) {
        return CaseHistoryService.findReachedSteps(connection, file.rootId()).stream()
                .anyMatch(step -> !step.definitionId().equals(file.definitionId()));
    }

    /** Returns the steps that an event may start beside the task, even while the correction is being committed. */
    private static Stream<ModelStep> findConcurrent(ProcessMetadata process, List<ModelStep> passed) {
        Stream<String> events = process.steps().values().stream()
                .filter(step -> !step.interrupting())
                .filter(step -> step.kind() == ModelStep.Kind.START
                        || step.kind() == ModelStep.Kind.BOUNDARY
                                && passed.contains(process.steps().get(step.reference())))
                .map(ModelStep::id);
        return GraphSearch.reachable(
                        events,
                        id -> process.flows().stream()
                                .filter(flow -> flow.source().equals(id))
                                .map(ProcessMetadata.Flow::target))
                .stream()
                .map(process.steps()::get);
    }

    /** The task that asks must be the case's first, because a person may rely on any answer. */
    private static boolean isBeforeAnyDecision(List<ModelStep> passed) {
        return passed.stream().allMatch(Objects::nonNull)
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
