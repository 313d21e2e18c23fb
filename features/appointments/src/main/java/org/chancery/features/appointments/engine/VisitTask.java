package org.chancery.features.appointments.engine;

import java.util.List;
import java.util.Map;
import org.chancery.engine.api.EngineException.NotPermitted;
import org.chancery.engine.api.model.TemplateDescriptor;
import org.chancery.engine.api.model.TemplateDescriptor.Property;
import org.chancery.engine.spi.module.ServiceTaskContext;
import org.chancery.engine.spi.template.TaskTemplate;
import org.chancery.engine.spi.template.TemplateProperties;
import org.chancery.engine.spi.template.TemplateTask;
import org.chancery.features.appointments.Office;

/**
 * A step that lets the applicant book a visit.
 *
 * @param waits true for {@code ${bookVisit}}, which ends when they have booked; {@code ${offerVisit}} ends at once
 */
record VisitTask(String office, boolean waits) implements TemplateTask {

    static final String BOOK = "bookVisit";
    private static final Property OFFICE =
            Property.required("visitOffice", TemplateProperties.CODE).withChoices(Office.SUFFIX);

    static final List<TaskTemplate> TEMPLATES = List.of(template(BOOK, true), template("offerVisit", false));

    private static TaskTemplate template(String name, boolean waits) {
        return new TaskTemplate(
                name,
                TemplateDescriptor.Shape.SERVICE_TASK,
                List.of(OFFICE),
                properties -> new VisitTask(properties.get(OFFICE), waits),
                waits);
    }

    @Override
    public void run(Context context) {
        ServiceTaskContext task = ServiceTaskContext.of(context);
        if (!task.shard().isMain()) { // a process of another pack has called this one
            throw new NotPermitted("visit.step-sharded", Map.of());
        }
        new VisitRepository(task.connection()).insertOffer(task.caseNumber(), office, waits ? task.executionId() : "");
    }
}
