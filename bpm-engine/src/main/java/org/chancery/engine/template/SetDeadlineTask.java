package org.chancery.engine.template;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.chancery.engine.SlaPolicy;
import org.chancery.engine.TemplateDescriptor;
import org.chancery.engine.TemplateDescriptor.Property;
import org.chancery.engine.expression.StaticType;

/**
 * Stores the end of a period in a variable, such as the time in which the applicant may appeal. A case may have many of
 * these deadlines. Unlike those of the legal clock, they cannot be paused or extended.
 *
 * @param restart whether it replaces a deadline that the variable already holds
 */
public record SetDeadlineTask(SlaPolicy.Days period, String deadlineIn, boolean restart, Display showAs)
        implements TemplateTask {

    /** Which of the case's own deadlines it becomes, unless the case has a legal clock. */
    public enum Display {
        NONE,
        PROMISED,
        BOTH
    }

    private static final Property PERIOD = Property.required("period", TemplateProperties.PERIOD);
    private static final Property DEADLINE_IN = Property.required("deadlineIn", TemplateProperties.VARIABLE);
    private static final Property SHOW_AS =
            Property.optional("showAs", "PROMISED|BOTH").withChoices("caseDeadlines");

    static final TaskTemplate TEMPLATE = new TaskTemplate(
            "setDeadline",
            TemplateDescriptor.Shape.SERVICE_TASK,
            List.of(PERIOD, DEADLINE_IN, StartClockTask.RESTART, SHOW_AS),
            task -> new SetDeadlineTask(
                    TemplateProperties.parsePeriod(task.get(PERIOD)),
                    task.getTarget(DEADLINE_IN),
                    task.isTrue(StartClockTask.RESTART),
                    task.find(SHOW_AS).map(Display::valueOf).orElse(Display.NONE)));

    @Override
    public void run(Context context) {
        Instant due = !restart && context.variable(deadlineIn).orElse(null) instanceof Instant kept
                ? kept
                : context.calendar().deadline(context.now(), period, List.of());
        context.setVariable(deadlineIn, due);
        if (showAs != Display.NONE && !context.hasClock()) {
            context.setDeadlines(
                    due,
                    context.statutoryDeadline()
                            .filter(later -> showAs == Display.PROMISED && later.isAfter(due))
                            .orElse(due));
        }
    }

    @Override
    public Map<String, StaticType> outputs() {
        return Map.of(deadlineIn, StaticType.DATE);
    }
}
