package org.chancery.engine.template;

import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import org.chancery.engine.api.model.TemplateDescriptor;
import org.chancery.engine.api.model.TemplateDescriptor.Property;
import org.chancery.engine.spi.cases.EngineTransaction;
import org.chancery.engine.spi.expression.StaticType;
import org.chancery.engine.spi.template.TaskTemplate;
import org.chancery.engine.spi.template.TemplateProperties;
import org.chancery.engine.spi.template.TemplateTask;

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
        context.setVariable(dateIn, LocalDate.ofInstant(context.now(), EngineTransaction.zone()));
    }

    @Override
    public Map<String, StaticType> outputs() {
        return Map.of(dateIn, StaticType.DATE);
    }
}
