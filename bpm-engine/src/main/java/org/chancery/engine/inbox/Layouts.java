package org.chancery.engine.inbox;

import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.chancery.engine.Tasks;
import org.chancery.engine.form.FormField;
import org.chancery.engine.model.DeployedFiles;
import org.chancery.engine.model.ProcessFile;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Caches the inbox columns and searchable fields that models and forms define. A task without a case (empty definition
 * id) has none. Tasks of an unreadable model are listed without columns and found by number and title; other tasks are
 * unaffected. Thread-safe.
 */
final class Layouts {

    private static final Logger LOG = LoggerFactory.getLogger(Layouts.class);

    private record Service(List<FormField> columns, Optional<String> jurisdiction) {
        static final Service PLAIN = new Service(List.of(), Optional.empty());
    }

    private record Step(String definitionId, String element) {}

    private record Shown(List<String> texts, List<FormField> personal) {
        static final Shown NOTHING = new Shown(List.of(), List.of());
    }

    private final DeployedFiles files;
    private final Map<String, Service> services = new ConcurrentHashMap<>();
    private final Map<Step, Shown> steps = new ConcurrentHashMap<>();

    Layouts(DeployedFiles files) {
        this.files = files;
    }

    /** Clears the cache, in case it was filled from corrupt rows. */
    void forget() {
        services.clear();
        steps.clear();
    }

    List<FormField> columns(String definitionId) {
        return service(definitionId).columns();
    }

    Optional<String> jurisdiction(String definitionId) {
        return service(definitionId).jurisdiction();
    }

    /**
     * Returns the keys of the public text fields on a task's form. Other fields are not searched, because a match would
     * confirm a guessed value that the user may not see.
     */
    List<String> texts(Tasks.Task task) {
        return shown(task).texts();
    }

    /** Returns the personal text and list fields on a task's form. */
    List<FormField> personal(Tasks.Task task) {
        return shown(task).personal();
    }

    private Service service(String definitionId) {
        return definitionId.isEmpty()
                ? Service.PLAIN
                : known(services, definitionId, () -> read(definitionId), Service.PLAIN);
    }

    private Service read(String definitionId) {
        ProcessFile process = files.process(definitionId);
        return new Service(
                process.inboxColumns().stream()
                        .flatMap(key ->
                                process.column(key, form -> Optional.of(files.form(definitionId, form))).stream())
                        .toList(),
                process.jurisdiction());
    }

    private Shown shown(Tasks.Task task) {
        Step step = new Step(task.definitionId(), task.element());
        return known(steps, step, () -> read(step), Shown.NOTHING);
    }

    private Shown read(Step step) {
        List<FormField> fields = Stream.ofNullable(
                        files.process(step.definitionId()).taskForms().get(step.element()))
                .flatMap(form -> files.form(step.definitionId(), form).fields().stream())
                .toList();
        return new Shown(
                fields.stream()
                        .filter(field -> !field.personal() && field.kind() == FormField.Kind.TEXT)
                        .map(FormField::key)
                        .toList(),
                fields.stream()
                        .filter(FormField::personal)
                        .filter(field -> field.kind() == FormField.Kind.TEXT || field.kind() == FormField.Kind.LIST)
                        .toList());
    }

    private static <K, V> V known(Map<K, V> known, K key, Supplier<V> read, V plain) {
        V found = known.get(key);
        if (found == null) {
            try {
                found = read.get();
            } catch (RuntimeException e) {
                throwIfOfDatabase(e);
                LOG.warn("A model or form of {} cannot be read; inboxes list its tasks without columns", key, e);
                found = plain;
            }
            known.put(key, found);
        }
        return found;
    }

    /** Rethrows database failures, which may be transient and are not caused by the model. */
    static void throwIfOfDatabase(RuntimeException failure) {
        if (Stream.<Throwable>iterate(failure, Objects::nonNull, Throwable::getCause)
                .anyMatch(SQLException.class::isInstance)) {
            throw failure;
        }
    }
}
