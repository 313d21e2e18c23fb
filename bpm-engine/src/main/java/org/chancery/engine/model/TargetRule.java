package org.chancery.engine.model;

import static org.chancery.engine.model.Rule.finding;

import java.util.Map;
import java.util.stream.Stream;
import org.chancery.engine.EngineException.ModelRefused.Finding;

/** A step's target is a duration, and stands on a step: anywhere else nobody would be held to it. */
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
