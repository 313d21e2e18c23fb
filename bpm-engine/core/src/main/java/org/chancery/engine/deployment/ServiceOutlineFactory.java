package org.chancery.engine.deployment;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.chancery.engine.api.model.ServiceOutline;
import org.chancery.engine.api.model.ServiceOutline.Field;
import org.chancery.engine.api.model.ServiceOutline.Source;
import org.chancery.engine.api.model.ServiceOutline.Task;
import org.chancery.engine.spi.form.FormField;
import org.chancery.engine.spi.model.ProcessMetadata;

/** Derives a {@link ServiceOutline} from a deployed process and its forms. */
final class ServiceOutlineFactory {

    private ServiceOutlineFactory() {}

    static ServiceOutline create(DeploymentResourceCache files, String definitionId) {
        ProcessMetadata process = files.process(definitionId);
        Function<Optional<String>, List<FormField>> fieldsOf =
                form -> form.map(key -> files.form(definitionId, key).fields()).orElse(List.of());
        Map<String, Field> fields = new HashMap<>();
        fieldsOf.apply(process.startForm()).forEach(field -> add(fields, field, Source.APPLICATION));
        List<Task> tasks = new ArrayList<>();
        process.taskGroups().forEach((element, groups) -> {
            List<FormField> form =
                    fieldsOf.apply(Optional.ofNullable(process.taskForms().get(element)));
            form.forEach(field -> add(fields, field, groups.isEmpty() ? Source.APPLICATION : Source.STAFF));
            List<FormField> inputs =
                    form.stream().filter(field -> !field.readOnly()).toList();
            tasks.add(new Task(
                    element,
                    groups.stream().sorted().toList(),
                    Optional.ofNullable(process.taskParties().get(element)),
                    inputs.stream().map(FormField::key).toList(),
                    inputs.stream()
                            .filter(ServiceOutlineFactory::isDecision)
                            .map(FormField::key)
                            .toList(),
                    process.steps().get(element).optional()));
        });
        process.templateResults().forEach(key -> add(fields, FormField.result(key), Source.COMPUTED));
        return new ServiceOutline(
                List.copyOf(tasks),
                Map.copyOf(fields),
                process.reasonFields(),
                process.startForm().isPresent(),
                process.reviewsAppeals(),
                process.assurance());
    }

    private static boolean isDecision(FormField field) {
        return field.kind() == FormField.Kind.CHOICE
                && (field.result() || field.limits().requiredIf().isPresent());
    }

    private static void add(Map<String, Field> fields, FormField field, Source author) {
        fields.merge(
                field.key(),
                new Field(
                        field.readOnly() ? Source.COMPUTED : author,
                        field.result(),
                        field.kind() == FormField.Kind.NUMBER,
                        field.lookup()
                                .filter(_ -> field.kind() == FormField.Kind.CHOICE)
                                .map(FormField.Lookup::source)),
                (one, other) -> new Field(
                        Collections.min(List.of(one.source(), other.source())),
                        one.result() || other.result(),
                        one.number() || other.number(),
                        one.optionSource().or(other::optionSource)));
    }
}
