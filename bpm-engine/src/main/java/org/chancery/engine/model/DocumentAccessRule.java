package org.chancery.engine.model;

import static org.chancery.engine.model.ModelRule.finding;

import java.util.Map;
import java.util.stream.Stream;
import org.chancery.engine.EngineException.ModelRefused.Finding;
import org.chancery.engine.model.graph.BpmnDom;

/** Requires the document access property to be a boolean on a user task, so that a typo cannot decide access. */
final class DocumentAccessRule implements ModelRule {

    @Override
    public Stream<Finding> check(ParsedDeployment files) {
        return files.processes().stream()
                .flatMap(file -> BpmnDom.walk(file.root())
                        .flatMap(element -> BpmnDom.property(element, ProcessMetadata.OPENS_DOCUMENTS).stream()
                                .filter(value -> !BpmnDom.is(element, "userTask") || !value.matches("true|false"))
                                .map(value ->
                                        finding(file, element, "model.opens-documents", Map.of("value", value)))));
    }
}
