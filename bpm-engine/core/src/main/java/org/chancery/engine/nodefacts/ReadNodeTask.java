package org.chancery.engine.nodefacts;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.chancery.engine.api.model.TemplateDescriptor;
import org.chancery.engine.api.model.TemplateDescriptor.Property;
import org.chancery.engine.cases.ExecutionTaskContext;
import org.chancery.engine.spi.expression.StaticType;
import org.chancery.engine.spi.module.ModuleContext;
import org.chancery.engine.spi.template.TaskTemplate;
import org.chancery.engine.spi.template.TemplateProperties;
import org.chancery.engine.spi.template.TemplateTask;

/**
 * Stores facts about the node that runs the step. It changes nothing outside its case.
 *
 * @param facts the facts by the variable that takes each
 */
record ReadNodeTask(Map<String, NodeFact> facts) implements TemplateTask {

    private static final Property FACTS = Property.required("nodeFacts", TemplateProperties.MAPPINGS);

    static final TaskTemplate TEMPLATE =
            new TaskTemplate("readNode", TemplateDescriptor.Shape.SERVICE_TASK, List.of(FACTS), ReadNodeTask::parse);

    private static ReadNodeTask parse(TemplateProperties task) {
        Map<String, NodeFact> facts = new TreeMap<>();
        task.getMappings(FACTS)
                .forEach((variable, key) -> facts.put(
                        variable,
                        NodeFact.find(key)
                                .orElseThrow(() -> new TemplateProperties.InvalidPropertyException(FACTS.name()))));
        return new ReadNodeTask(facts);
    }

    @Override
    public void run(Context handlerContext) {
        ExecutionTaskContext context = ExecutionTaskContext.of(handlerContext);
        Map<String, Object> simulated = ModuleContext.isSandbox(context.config())
                ? context.shard()
                        .replica()
                        .services()
                        .service(SimulatedNodeService.class)
                        .facts()
                : Map.of();
        NodeFactReader node = new NodeFactReader(context);
        facts.forEach((variable, fact) -> context.setVariable(
                variable, simulated.containsKey(fact.key) ? simulated.get(fact.key) : fact.reader.apply(node)));
    }

    @Override
    public Map<String, StaticType> outputs() {
        return facts.entrySet().stream().collect(Collectors.toMap(Map.Entry::getKey, fact -> fact.getValue().type));
    }
}
