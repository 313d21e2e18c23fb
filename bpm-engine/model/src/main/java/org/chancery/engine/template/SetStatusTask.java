package org.chancery.engine.template;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.chancery.engine.api.cases.CaseService.Status;
import org.chancery.engine.api.model.TemplateDescriptor;
import org.chancery.engine.api.model.TemplateDescriptor.Property;
import org.chancery.engine.spi.template.TaskTemplate;
import org.chancery.engine.spi.template.TemplateProperties;
import org.chancery.engine.spi.template.TemplateTask;

/**
 * Sets the public status of the case, which notifies the applicant. It may also run in a message end event.
 *
 * @param letterFields the keys of the fields that its letter prints; empty for the default
 */
public record SetStatusTask(Status status, List<String> letterFields) implements TemplateTask {

    public static final Property LETTER_FIELDS =
            Property.optional("letterFields", "%1$s(\\s*,\\s*%1$s){0,29}".formatted(TemplateProperties.VARIABLE));

    private static final Property STATUS = Property.required(
                    "status", Stream.of(Status.values()).map(Status::name).collect(Collectors.joining("|")))
            .withChoices("statuses");

    public static final TaskTemplate TEMPLATE = new TaskTemplate(
            "notify",
            TemplateDescriptor.Shape.SEND_TASK,
            List.of(STATUS, LETTER_FIELDS),
            task -> new SetStatusTask(Status.valueOf(task.get(STATUS)), parseLetterFields(task)));

    public static List<String> parseLetterFields(TemplateProperties task) {
        return task.find(LETTER_FIELDS)
                .map(keys -> List.of(keys.split("\\s*,\\s*")))
                .orElse(List.of());
    }

    @Override
    public void run(Context context) {
        context.setStatus(status);
    }

    @Override
    public Effects effects() {
        return Effects.settingStatus(status);
    }
}
