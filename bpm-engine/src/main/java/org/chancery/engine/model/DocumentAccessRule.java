package org.chancery.engine.model;

import static org.chancery.engine.model.Rule.finding;

import java.util.Map;
import java.util.stream.Stream;
import org.chancery.engine.EngineException.ModelRefused.Finding;

/** Whether the applicant's documents are opened is said of a user task, by yes or no: a slip must not decide it. */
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
