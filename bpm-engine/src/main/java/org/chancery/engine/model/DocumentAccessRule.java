package org.chancery.engine.model;

import static org.chancery.engine.model.Rule.finding;

import java.util.Map;
import java.util.stream.Stream;
import org.chancery.engine.EngineException.ModelRefused.Finding;

/** Requires the document access property to be a boolean on a user task, so that a typo cannot decide access. */
final class DocumentAccessRule implements Rule {

    @Override
    public Stream<Finding> check(Files files) {
        return files.processes().stream()
                .flatMap(file -> Bpmn.all(file.root())
                        .flatMap(at -> Bpmn.property(at, ProcessFile.OPENS_DOCUMENTS).stream()
                                .filter(value -> !Bpmn.is(at, "userTask") || !value.matches("true|false"))
                                .map(value -> finding(file, at, "model.opens-documents", Map.of("value", value)))));
    }
}
