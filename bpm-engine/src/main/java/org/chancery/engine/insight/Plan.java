package org.chancery.engine.insight;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import org.chancery.engine.CaseHistory.Kind;
import org.chancery.engine.CaseHistory.Step;
import org.chancery.engine.model.DeployedModels;
import org.chancery.engine.model.ModelStep;
import org.chancery.engine.model.ProcessFile;

/**
 * The model information that records omit.
 *
 * @param steps the steps by element id
 * @param targets the target element of each sequence flow
 */
record Plan(Map<String, Step> steps, Map<String, String> targets) {

    static final Plan NONE = new Plan(Map.of(), Map.of());

    static Plan of(DeployedModels models, String service, String definition) {
        ProcessFile process = models.files().process(definition);
        Plan plan = new Plan(new HashMap<>(), new HashMap<>());
        for (ModelStep step : ModelStep.of(models.diagram(definition), service)) {
            Set<String> groups = process.taskGroups().getOrDefault(step.id(), Set.of());
            plan.steps.put(
                    step.id(),
                    new Step(
                            step.id(),
                            step.name(),
                            kind(step),
                            groups.stream().sorted().toList(),
                            step.target()));
        }
        process.flows().forEach(flow -> plan.targets.put(flow.id(), flow.target()));
        return plan;
    }

    private static Kind kind(ModelStep step) {
        return switch (step.kind()) {
            case "userTask" -> Kind.TASK;
            case "subProcess", "transaction" -> Kind.SUBPROCESS;
            default -> step.work() ? Kind.AUTOMATIC : Kind.EVENT;
        };
    }
}
