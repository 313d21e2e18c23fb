package org.chancery.engine.inbox;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.chancery.engine.Tasks;
import org.chancery.engine.form.FormField;
import org.chancery.engine.model.DeployedFiles;
import org.chancery.engine.model.ProcessFile;

/** What models and forms say about the inbox. An empty definition id, that of no case, has nothing. */
record Layouts(DeployedFiles files) {

    List<FormField> columns(String definitionId) {
        if (definitionId.isEmpty()) {
            return List.of();
        }
        ProcessFile process = files.process(definitionId);
        return process.inboxColumns().stream()
                .flatMap(key -> process.column(key, form -> Optional.of(files.form(definitionId, form))).stream())
                .toList();
    }

    Optional<String> jurisdiction(String definitionId) {
        return definitionId.isEmpty()
                ? Optional.empty()
                : files.process(definitionId).jurisdiction();
    }

    /**
     * Keys of the public texts, or of the personal texts and lists, that a task's form shows. A search reads no others:
     * it would tell whoever guesses a value what they may not see.
     */
    List<String> texts(Tasks.Task task, boolean personal) {
        return fields(task, personal).map(FormField::key).toList();
    }

    Stream<FormField> fields(Tasks.Task task, boolean personal) {
        return Optional.ofNullable(
                        files.process(task.definitionId()).taskForms().get(task.element()))
                .stream()
                .flatMap(form -> files.form(task.definitionId(), form).fields().stream())
                .filter(field -> field.personal() == personal)
                .filter(field ->
                        field.kind() == FormField.Kind.TEXT || personal && field.kind() == FormField.Kind.LIST);
    }
}
