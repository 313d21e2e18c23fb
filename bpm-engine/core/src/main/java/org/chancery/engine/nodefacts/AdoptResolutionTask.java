package org.chancery.engine.nodefacts;

import java.util.List;
import java.util.Map;
import java.util.Set;
import org.chancery.engine.api.EngineException.NotPermitted;
import org.chancery.engine.api.bundle.KeyValueStore;
import org.chancery.engine.api.model.TemplateDescriptor;
import org.chancery.engine.api.model.TemplateDescriptor.Property;
import org.chancery.engine.cases.ExecutionTaskContext;
import org.chancery.engine.resolution.ResolutionRepository;
import org.chancery.engine.spi.template.TaskTemplate;
import org.chancery.engine.spi.template.TemplateProperties;
import org.chancery.engine.spi.template.TemplateTask;

/**
 * Lets administrators make one change to a governed cluster, or starts or ends that rule. It refuses a case that was
 * changed manually, because administrators could have repeated or skipped a part of its vote.
 *
 * @param change the name of a variable; {@code docs/reference/resolutions.md} lists its values
 */
record AdoptResolutionTask(String change) implements TemplateTask {

    private static final Property CHANGE = Property.required("clusterChange", TemplateProperties.VARIABLE);

    static final TaskTemplate TEMPLATE = new TaskTemplate(
            "adoptResolution",
            TemplateDescriptor.Shape.SERVICE_TASK,
            List.of(CHANGE),
            task -> new AdoptResolutionTask(task.get(CHANGE)));

    @Override
    public void run(Context handlerContext) {
        ExecutionTaskContext context = ExecutionTaskContext.of(handlerContext);
        ResolutionRepository resolutions = new ResolutionRepository(context.connection());
        if (!(context.read(change) instanceof String text)
                || text.length() > KeyValueStore.MAX_KEY_LENGTH
                || !context.shard().isMain()
                || context.staff().clerks().size() < 2
                || context.wasChangedManually()
                || !resolutions.findGoverningProcess().stream().allMatch(context.processKey()::equals)) {
            throw context.error("void", new NotPermitted("nodes.resolution-void", Map.of()));
        }
        resolutions.adopt(text, context.processKey(), context.transitions().rootId());
    }

    @Override
    public Set<String> inputs() {
        return Set.of(change);
    }

    @Override
    public boolean throwsErrors() {
        return true;
    }

    @Override
    public boolean hasLastingEffect() {
        return true;
    }
}
