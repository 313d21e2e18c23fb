package org.chancery.engine.template;

import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import org.chancery.engine.TemplateDescriptor;
import org.chancery.engine.TemplateDescriptor.Property;
import org.chancery.engine.expression.StaticType;
import org.chancery.engine.gate.OfficeZone;

/** Stores today's date in the office's zone. Expressions have no clock, because witnesses must recompute them. */
public record ReadDateTask(String dateIn) implements TemplateTask {

    private static final Property DATE_IN = Property.required("dateIn", TemplateProperties.VARIABLE);

    static final TaskTemplate TEMPLATE = new TaskTemplate(
            "readDate",
            TemplateDescriptor.Shape.SERVICE_TASK,
            List.of(DATE_IN),
            task -> new ReadDateTask(task.getTarget(DATE_IN)));

    @Override
    public void run(Context context) {
        context.setVariable(dateIn, LocalDate.ofInstant(context.now(), OfficeZone.current()));
    }

    @Override
    public Map<String, StaticType> outputs() {
        return Map.of(dateIn, StaticType.DATE);
    }
}
