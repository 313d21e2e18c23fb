package org.chancery.engine.lab;

import java.util.List;
import java.util.Map;
import java.util.Set;
import org.chancery.engine.api.model.TemplateDescriptor;
import org.chancery.engine.api.model.TemplateDescriptor.Property;
import org.chancery.engine.spi.expression.StaticType;
import org.chancery.engine.spi.template.TaskTemplate;
import org.chancery.engine.spi.template.TemplateProperties;
import org.chancery.engine.spi.template.TemplateTask;

/**
 * Waits until the {@link LabGrader} has graded the applicant's draft.
 *
 * @param passedIn the variable that says whether all exercises are solved
 * @param solvedIn the variable for the names of the solved exercises
 * @param revisionIn the variable for the graded revision; an empty text if there was no draft
 */
record GradeLabTask(String lab, String passedIn, String solvedIn, String revisionIn) implements TemplateTask {

    private static final Property LAB =
            Property.required("labName", TemplateProperties.CODE).withChoices(Lab.SUFFIX);
    private static final Property PASSED_IN = Property.required("passedIn", TemplateProperties.VARIABLE);
    private static final Property SOLVED_IN = Property.required("solvedIn", TemplateProperties.VARIABLE);
    private static final Property REVISION_IN = Property.required("revisionIn", TemplateProperties.VARIABLE);

    static final TaskTemplate TEMPLATE = new TaskTemplate(
            "gradeLab",
            TemplateDescriptor.Shape.SERVICE_TASK,
            List.of(LAB, PASSED_IN, SOLVED_IN, REVISION_IN),
            GradeLabTask::configure,
            true);

    private static GradeLabTask configure(TemplateProperties task) {
        String passedIn = task.getTarget(PASSED_IN);
        String solvedIn = task.getTarget(SOLVED_IN);
        String revisionIn = task.getTarget(REVISION_IN);
        task.require(SOLVED_IN, !solvedIn.equals(passedIn));
        task.require(REVISION_IN, !Set.of(passedIn, solvedIn).contains(revisionIn));
        return new GradeLabTask(task.get(LAB), passedIn, solvedIn, revisionIn);
    }

    @Override
    public void run(Context context) {
        // The step only waits.
    }

    @Override
    public Map<String, StaticType> outputs() {
        return Map.of(passedIn, StaticType.BOOLEAN, solvedIn, StaticType.LIST, revisionIn, StaticType.STRING);
    }
}
