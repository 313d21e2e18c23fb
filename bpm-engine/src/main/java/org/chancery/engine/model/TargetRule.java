package org.chancery.engine.model;

import static org.chancery.engine.model.Rule.finding;

import java.util.Map;
import java.util.stream.Stream;
import org.chancery.engine.EngineException.ModelRefused.Finding;

/** Requires a target duration to be valid and set on a step; elsewhere it would be ignored. */
final class TargetRule implements Rule {

    @Override
    public Stream<Finding> check(Files files) {
        return files.processes().stream()
                .flatMap(file -> Bpmn.all(file.root())
                        .flatMap(at -> Bpmn.property(at, ModelStep.TARGET).stream()
                                .filter(value -> !ModelStep.isOne(at)
                                        || ModelStep.target(value).isEmpty())
                                .map(value -> finding(file, at, "model.target", Map.of("value", value)))));
    }
}
