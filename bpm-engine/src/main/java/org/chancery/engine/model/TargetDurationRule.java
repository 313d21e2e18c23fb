package org.chancery.engine.model;

import static org.chancery.engine.model.ModelRule.finding;

import java.util.Map;
import java.util.stream.Stream;
import org.chancery.engine.EngineException.ModelRefused.Finding;
import org.chancery.engine.model.graph.BpmnDom;

/** Requires a target duration to be valid and set on a step; elsewhere it would be ignored. */
final class TargetDurationRule implements ModelRule {

    @Override
    public Stream<Finding> check(ParsedDeployment files) {
        return files.processes().stream()
                .flatMap(file -> BpmnDom.walk(file.root())
                        .flatMap(element -> BpmnDom.property(element, ModelStep.TARGET).stream()
                                .filter(value -> !ModelStep.isStep(element)
                                        || ModelStep.parseTarget(value).isEmpty())
                                .map(value -> finding(file, element, "model.target", Map.of("value", value)))));
    }
}
