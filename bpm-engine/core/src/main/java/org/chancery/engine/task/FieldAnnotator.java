package org.chancery.engine.task;

import java.sql.Connection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.module.EngineModules;
import org.chancery.engine.api.task.FieldAnnotation;
import org.chancery.engine.api.value.CaseValues;
import org.chancery.engine.deployment.DeploymentResourceCache;
import org.chancery.engine.persistence.CaseHistoryService;
import org.chancery.engine.spi.cases.CaseEntity;
import org.chancery.engine.spi.cases.EngineTransaction;
import org.chancery.engine.spi.expression.CompiledExpression;
import org.chancery.engine.spi.form.FormField;
import org.chancery.engine.spi.form.FormSchema;
import org.chancery.engine.spi.form.LookupExtension;
import org.chancery.engine.spi.model.ProcessMetadata;
import org.chancery.engine.spi.privacy.PersonalValue;
import org.chancery.engine.spi.shard.LocalShard;
import org.operaton.bpm.engine.impl.persistence.entity.TaskEntity;

/** Finds what a department's task shows beside the application's values and its own: names, entries and warnings. */
record FieldAnnotator(LocalShard shard, DeploymentResourceCache files) {

    /** @param shown the values of the task's form */
    List<FieldAnnotation> annotate(
            Connection connection, TaskEntity task, FormSchema form, CaseEntity file, Map<String, Object> shown) {
        ProcessMetadata process = files.process(file.definitionId());
        List<FormField> application = process.startForm().stream()
                .flatMap(start -> files.form(file.definitionId(), start).fields().stream())
                .filter(field -> !field.personal() && !process.restrictedFacts().contains(field.key()))
                .toList();
        Map<String, FormField> annotated = new LinkedHashMap<>();
        Stream.concat(application.stream(), form.fields().stream())
                .filter(field ->
                        findSource(field).isPresent() || field.aids().warnIf().isPresent())
                .forEach(field -> annotated.put(field.key(), field));
        if (annotated.isEmpty()) {
            return List.of();
        }
        Map<String, Object> variables = CaseHistoryService.findVariables(connection, file.rootId());
        Map<String, Object> values = new HashMap<>();
        application.forEach(field -> values.put(field.key(), variables.get(field.key())));
        values.values().removeIf(PersonalValue.Encrypted.class::isInstance);
        form.fields().forEach(field -> values.put(field.key(), toTyped(field, shown.get(field.key()))));
        String reader = task.getProcessDefinition().getKey();
        return annotated.values().stream()
                .map(field -> annotate(connection, reader, field, values))
                .filter(found -> found.entry().isPresent() || found.showsEntry() || found.warning())
                .toList();
    }

    private FieldAnnotation annotate(
            Connection connection, String process, FormField field, Map<String, Object> values) {
        Optional<String> key = Optional.ofNullable(values.get(field.key())).map(CaseValues::toText);
        Optional<FieldAnnotation.Entry> entry =
                findSource(field).flatMap(source -> key.flatMap(found -> describe(connection, process, source, found)));
        boolean whole = field.aids().showEntry().isPresent() && key.isPresent();
        Map<String, Object> scope = new HashMap<>(values);
        entry.filter(_ -> whole)
                .ifPresent(found -> scope.put(
                        FormField.ReviewAids.ENTRY,
                        found.columns().stream()
                                .collect(
                                        Collectors.toMap(FieldAnnotation.Column::key, FieldAnnotation.Column::value))));
        return new FieldAnnotation(
                field.key(),
                whole ? entry : entry.map(FieldAnnotation.Entry::withoutColumns),
                whole,
                field.aids()
                        .warnIf()
                        .filter(condition -> holds(condition, scope))
                        .isPresent());
    }

    private static Optional<String> findSource(FormField field) {
        return field.aids()
                .showEntry()
                .or(() -> field.lookup()
                        .filter(_ -> field.kind() != FormField.Kind.CHOICE) // its option already has the name
                        .map(FormField.Lookup::source));
    }

    private Optional<FieldAnnotation.Entry> describe(Connection connection, String process, String source, String key) {
        Function<Connection, Optional<FieldAnnotation.Entry>> query =
                main -> EngineModules.enabled(LookupExtension.class).stream()
                        .flatMap(module -> module.describe(main, process, source, key).stream())
                        .findFirst();
        return shard.isMain() ? query.apply(connection) : shard.main().read(query);
    }

    /** A form holds numbers and dates as text. */
    private static Object toTyped(FormField field, Object value) {
        try {
            return value instanceof String text ? CaseValues.parse(field.kind().valueKind(), text) : value;
        } catch (EngineException.InvalidInput otherType) {
            return value;
        }
    }

    /** A condition that cannot be evaluated warns, so that the clerk looks at the value. */
    private static boolean holds(CompiledExpression condition, Map<String, Object> scope) {
        try {
            return Boolean.TRUE.equals(condition.evaluate(scope::get, EngineTransaction.zone()));
        } catch (EngineException unusable) {
            return true;
        }
    }
}
