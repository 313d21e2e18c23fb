package org.chancery.engine.model;

import java.util.Map;
import java.util.stream.Stream;
import org.chancery.engine.EngineException.ModelRefused.Finding;
import org.chancery.engine.model.graph.BpmnDom;

/**
 * Warns about decisions bound to the latest version (Camunda Modeler's default), which changes the rules for running
 * cases.
 */
final class LatestDecisionRule implements ModelRule {

    @Override
    public Stream<Finding> check(ParsedDeployment files) {
        return files.processes().stream()
                .flatMap(file -> BpmnDom.walk(file.root())
                        .filter(element ->
                                BpmnDom.extension(element, "decisionRef").isPresent())
                        .filter(element -> BpmnDom.extension(element, "decisionRefBinding")
                                .orElse("latest")
                                .equals("latest"))
                        .map(element -> ModelRule.finding(file, element, "model.latest-decision", Map.of())));
    }
}
