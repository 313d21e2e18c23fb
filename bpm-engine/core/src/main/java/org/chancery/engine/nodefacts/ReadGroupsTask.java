package org.chancery.engine.nodefacts;

import java.util.List;
import java.util.Map;
import java.util.Set;
import org.chancery.engine.api.identity.ActorContext;
import org.chancery.engine.api.model.TemplateDescriptor;
import org.chancery.engine.api.model.TemplateDescriptor.Property;
import org.chancery.engine.organisation.TaskAssignment;
import org.chancery.engine.spi.expression.StaticType;
import org.chancery.engine.spi.template.TaskTemplate;
import org.chancery.engine.spi.template.TemplateProperties;
import org.chancery.engine.spi.template.TemplateTask;
import org.chancery.engine.task.TaskAuthorizationSession;

/**
 * Stores the sorted groups of the account whose command runs the step, usually that of whoever completed the task before
 * it. For a substitute, they are the absent colleague's. Groups of positions are left out, and the list is empty if the
 * engine itself acts.
 */
record ReadGroupsTask(String groupsIn) implements TemplateTask {

    private static final Property GROUPS_IN = Property.required("groupsIn", TemplateProperties.VARIABLE);

    static final TaskTemplate TEMPLATE = new TaskTemplate(
            "readGroups",
            TemplateDescriptor.Shape.SERVICE_TASK,
            List.of(GROUPS_IN),
            task -> new ReadGroupsTask(task.getTarget(GROUPS_IN)));

    @Override
    public void run(Context context) {
        Set<String> groups = TaskAuthorizationSession.findRepresentedAccount()
                .or(ActorContext::current)
                .map(TaskAssignment::departments)
                .orElse(Set.of());
        context.setVariable(groupsIn, groups.stream().sorted().toList());
    }

    @Override
    public Map<String, StaticType> outputs() {
        return Map.of(groupsIn, StaticType.LIST);
    }
}
