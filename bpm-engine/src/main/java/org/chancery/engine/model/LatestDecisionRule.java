package org.chancery.engine.model;

import java.util.Map;
import java.util.stream.Stream;
import org.chancery.engine.EngineException.ModelRefused.Finding;

/**
 * Warns about decisions bound to the latest version (Camunda Modeler's default), which changes the rules for running
 * cases.
 */
final class LatestDecisionRule implements Rule {

    @Override
    public Stream<Finding> check(Files files) {
        return files.processes().stream()
                .flatMap(file -> Bpmn.all(file.root())
                        .filter(at -> Bpmn.extension(at, "decisionRef").isPresent())
                        .filter(at -> Bpmn.extension(at, "decisionRefBinding")
                                .orElse("latest")
                                .equals("latest"))
                        .map(at -> Rule.finding(file, at, "model.latest-decision", Map.of())));
    }
}
