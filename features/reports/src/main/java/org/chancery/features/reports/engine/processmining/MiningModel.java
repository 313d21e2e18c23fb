package org.chancery.features.reports.engine.processmining;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import org.chancery.engine.spi.model.ModelStep;
import org.chancery.engine.spi.model.ProcessMetadata;
import org.chancery.features.reports.api.CaseHistory.Kind;
import org.chancery.features.reports.api.CaseHistory.Step;

/**
 * The model information that records omit.
 *
 * @param steps the steps by element id
 * @param targets the target element of each sequence flow
 */
record MiningModel(Map<String, Step> steps, Map<String, String> targets) {

    static final MiningModel NONE = new MiningModel(Map.of(), Map.of());

    static MiningModel of(ProcessMetadata process) {
        MiningModel model = new MiningModel(new HashMap<>(), new HashMap<>());
        for (ModelStep step : process.activitiesAndEvents().toList()) {
            Set<String> groups = process.taskGroups().getOrDefault(step.id(), Set.of());
            model.steps.put(
                    step.id(),
                    new Step(
                            step.id(),
                            step.name(),
                            kind(step),
                            groups.stream().sorted().toList(),
                            step.target()));
        }
        process.flows().forEach(flow -> model.targets.put(flow.id(), flow.target()));
        return model;
    }

    private static Kind kind(ModelStep step) {
        return switch (step.tag()) {
            case "userTask" -> Kind.TASK;
            case "subProcess", "transaction" -> Kind.SUBPROCESS;
            default -> step.isActivity() ? Kind.AUTOMATIC : Kind.EVENT;
        };
    }
}
