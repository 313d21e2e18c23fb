package org.chancery.engine.papers;

import java.util.List;
import java.util.Optional;
import org.chancery.engine.Ratings;
import org.chancery.engine.Tasks;
import org.chancery.engine.form.FormField;
import org.chancery.engine.model.DeployedFiles;
import org.chancery.engine.model.ProcessFile;

/**
 * Decides which staff may open the applicant's documents: those with an open task for which the model grants access. By
 * default, a task grants access if its form already shows every personal field of the application.
 */
record Inspection(Tasks tasks, DeployedFiles files) {

    boolean isOpenTo(Reader reader) {
        return reader.staff()
                && tasks.inbox(reader.actor(), reader.number()).stream()
                        .anyMatch(task -> opens(task, reader.file().definitionId()));
    }

    private boolean opens(Tasks.Task task, String application) {
        ProcessFile process = files.process(task.definitionId());
        Boolean said = process.opensDocuments().get(task.element());
        if (said != null) {
            return said;
        }
        if (task.service().equals(Ratings.FOLLOW_UP)) {
            return true; // a follow-up has no application form to compare with
        }
        List<String> personal = fields(application, files.process(application).startForm()).stream()
                .filter(FormField::takesPersonal)
                .map(FormField::key)
                .toList();
        List<String> shown =
                fields(
                                task.definitionId(),
                                Optional.ofNullable(process.taskForms().get(task.element())))
                        .stream()
                        .map(FormField::key)
                        .toList();
        return !personal.isEmpty() && shown.containsAll(personal);
    }

    private List<FormField> fields(String definitionId, Optional<String> form) {
        return form.map(key -> files.form(definitionId, key).fields()).orElse(List.of());
    }
}
