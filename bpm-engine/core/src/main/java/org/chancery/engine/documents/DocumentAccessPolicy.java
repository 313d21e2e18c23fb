package org.chancery.engine.documents;

import java.sql.Connection;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.chancery.engine.api.cases.CaseService;
import org.chancery.engine.api.module.EngineModule;
import org.chancery.engine.api.module.EngineModules;
import org.chancery.engine.api.task.UserTaskService;
import org.chancery.engine.deployment.DeploymentResourceCache;
import org.chancery.engine.persistence.CaseHistoryService;
import org.chancery.engine.persistence.TaskRequestRepository;
import org.chancery.engine.persistence.TaskRequestRepository.TaskRequest;
import org.chancery.engine.spi.cases.CaseEntity;
import org.chancery.engine.spi.form.FormField;
import org.chancery.engine.spi.model.ProcessMetadata;

/**
 * Decides which staff may open the applicant's documents: those with an open task for which the model grants access. By
 * default, a task grants access if its form already shows every personal field of the application. A task that
 * reviews one document opens no other. A party may open the applicant's files for the fields that its open task shows.
 */
record DocumentAccessPolicy(UserTaskService tasks, DeploymentResourceCache files) {

    /** Returns which documents the viewer may open. Any task may open those that answer one of its requests. */
    Predicate<DocumentRow> allowed(Connection connection, CaseViewer viewer) {
        Predicate<DocumentRow> byTask = allowedByTasks(connection, viewer);
        boolean internal = hasInternalFiles(viewer.file());
        boolean granted = viewer.file().status() == CaseService.Status.GRANTED;
        return row -> viewer.isParticipant(row.by())
                ? byTask.test(row)
                : !internal || granted && isReviewed(connection, viewer.file(), row);
    }

    /** If a file field is among the internal facts, the applicant gets no file of staff but a reviewed and granted one. */
    private boolean hasInternalFiles(CaseEntity file) {
        Set<String> internal = files.process(file.definitionId()).internalFacts();
        return files.forms(file.definitionId())
                .flatMap(form -> form.fields().stream())
                .anyMatch(field -> field.takesFiles() && internal.contains(field.key()));
    }

    private Predicate<DocumentRow> allowedByTasks(Connection connection, CaseViewer viewer) {
        if (viewer.party().isPresent()) {
            Set<String> shown = tasks.inbox(viewer.actor(), viewer.caseNumber()).stream()
                    .flatMap(task -> formFields(task).stream())
                    .filter(field -> field.readOnly() && field.limits().format().equals(FormField.FILE))
                    .map(FormField::key)
                    .collect(Collectors.toSet());
            return row -> shown.contains(row.field());
        }
        List<UserTaskService.Task> open = openTasks(viewer);
        if (grantsAccess(open, viewer)) {
            return row -> true;
        }
        List<String> requests = open.stream()
                .flatMap(task -> new TaskRequestRepository(connection).findByTask(task.id()).stream())
                .map(TaskRequest::id)
                .toList();
        Set<String> reviewed = findDocumentIds(
                connection,
                viewer.file(),
                open.stream()
                        .flatMap(task -> Stream.ofNullable(files.process(task.definitionId())
                                .reviewedDocuments()
                                .get(task.element())))
                        .toList());
        return row -> requests.contains(row.field()) || reviewed.contains(row.id());
    }

    /** Returns whether a task reviews the document, now or later. */
    boolean isReviewed(Connection connection, CaseEntity file, DocumentRow row) {
        return findDocumentIds(
                        connection,
                        file,
                        files.process(file.definitionId()).reviewedDocuments().values())
                .contains(row.id());
    }

    private static Set<String> findDocumentIds(Connection connection, CaseEntity file, Collection<String> variables) {
        if (variables.isEmpty()) {
            return Set.of();
        }
        Map<String, Object> values = CaseHistoryService.findVariables(connection, file.rootId());
        return variables.stream()
                .map(values::get)
                .filter(String.class::isInstance)
                .map(String.class::cast)
                .collect(Collectors.toSet());
    }

    /** Returns whether the viewer may open all of the applicant's documents. */
    boolean allowsAll(CaseViewer viewer) {
        return viewer.isApplicant() || grantsAccess(openTasks(viewer), viewer);
    }

    private List<UserTaskService.Task> openTasks(CaseViewer viewer) {
        return viewer.staff() ? tasks.inbox(viewer.actor(), viewer.caseNumber()) : List.of();
    }

    private boolean grantsAccess(List<UserTaskService.Task> open, CaseViewer viewer) {
        return open.stream().anyMatch(task -> grantsAccess(task, viewer.file().definitionId()));
    }

    private boolean grantsAccess(UserTaskService.Task task, String caseDefinitionId) {
        ProcessMetadata process = files.process(task.definitionId());
        if (process.reviewedDocuments().containsKey(task.element())) {
            return false;
        }
        Boolean declared = process.opensDocuments().get(task.element());
        if (declared != null) {
            return declared;
        }
        if (EngineModules.collect(EngineModule::followUpProcesses).contains(task.service())) {
            return true; // a follow-up has no application form to compare with
        }
        List<String> personal = fields(
                        caseDefinitionId, files.process(caseDefinitionId).startForm())
                .stream()
                .filter(FormField::takesPersonal)
                .map(FormField::key)
                .toList();
        List<String> shown = formFields(task).stream().map(FormField::key).toList();
        return !personal.isEmpty() && shown.containsAll(personal);
    }

    private List<FormField> formFields(UserTaskService.Task task) {
        return fields(
                task.definitionId(),
                Optional.ofNullable(
                        files.process(task.definitionId()).taskForms().get(task.element())));
    }

    private List<FormField> fields(String definitionId, Optional<String> form) {
        return form.map(key -> files.form(definitionId, key).fields()).orElse(List.of());
    }
}
