package org.chancery.engine.inbox;

import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.chancery.engine.api.task.UserTaskService;
import org.chancery.engine.deployment.DeploymentResourceCache;
import org.chancery.engine.spi.form.FormField;
import org.chancery.engine.spi.model.ProcessMetadata;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Caches the inbox columns and searchable fields that models and forms define. A task without a case (empty definition
 * id) has none. Tasks of an unreadable model are listed without columns and found by number and title; other tasks are
 * unaffected. Thread-safe.
 */
final class InboxLayoutCache {

    private static final Logger LOG = LoggerFactory.getLogger(InboxLayoutCache.class);

    private record ServiceLayout(List<FormField> columns, Optional<String> jurisdiction) {
        static final ServiceLayout EMPTY = new ServiceLayout(List.of(), Optional.empty());
    }

    private record StepKey(String definitionId, String element) {}

    private record SearchableFields(List<String> texts, List<FormField> personal) {
        static final SearchableFields EMPTY = new SearchableFields(List.of(), List.of());
    }

    private final DeploymentResourceCache files;
    private final Map<String, ServiceLayout> services = new ConcurrentHashMap<>();
    private final Map<StepKey, SearchableFields> steps = new ConcurrentHashMap<>();

    InboxLayoutCache(DeploymentResourceCache files) {
        this.files = files;
    }

    /** Clears the cache, in case it was filled from corrupt rows. */
    void clear() {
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
    List<String> publicTextKeys(UserTaskService.Task task) {
        return searchableFields(task).texts();
    }

    /** Returns the personal text and list fields on a task's form. */
    List<FormField> personalFields(UserTaskService.Task task) {
        return searchableFields(task).personal();
    }

    private ServiceLayout service(String definitionId) {
        return definitionId.isEmpty()
                ? ServiceLayout.EMPTY
                : getOrLoad(services, definitionId, () -> load(definitionId), ServiceLayout.EMPTY);
    }

    private ServiceLayout load(String definitionId) {
        ProcessMetadata process = files.process(definitionId);
        return new ServiceLayout(
                process.inboxColumns().stream()
                        .flatMap(key ->
                                process
                                        .findColumnField(key, form -> Optional.of(files.form(definitionId, form)))
                                        .stream())
                        .toList(),
                process.jurisdiction());
    }

    private SearchableFields searchableFields(UserTaskService.Task task) {
        StepKey step = new StepKey(task.definitionId(), task.element());
        return getOrLoad(steps, step, () -> load(step), SearchableFields.EMPTY);
    }

    private SearchableFields load(StepKey step) {
        List<FormField> fields = Stream.ofNullable(
                        files.process(step.definitionId()).taskForms().get(step.element()))
                .flatMap(form -> files.form(step.definitionId(), form).fields().stream())
                .toList();
        return new SearchableFields(
                fields.stream()
                        .filter(field -> !field.personal() && field.kind() == FormField.Kind.TEXT)
                        .map(FormField::key)
                        .toList(),
                fields.stream()
                        .filter(FormField::personal)
                        .filter(field -> field.kind() == FormField.Kind.TEXT || field.kind() == FormField.Kind.LIST)
                        .toList());
    }

    private static <K, V> V getOrLoad(Map<K, V> cache, K key, Supplier<V> loader, V fallback) {
        V found = cache.get(key);
        if (found == null) {
            try {
                found = loader.get();
            } catch (RuntimeException e) {
                rethrowIfDatabaseFailure(e);
                LOG.warn("A model or form of {} cannot be read; inboxes list its tasks without columns", key, e);
                found = fallback;
            }
            cache.put(key, found);
        }
        return found;
    }

    /** Rethrows database failures, which may be transient and are not caused by the model. */
    static void rethrowIfDatabaseFailure(RuntimeException failure) {
        if (Stream.<Throwable>iterate(failure, Objects::nonNull, Throwable::getCause)
                .anyMatch(SQLException.class::isInstance)) {
            throw failure;
        }
    }
}
