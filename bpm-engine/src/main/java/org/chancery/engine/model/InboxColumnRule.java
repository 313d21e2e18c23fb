package org.chancery.engine.model;

import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.chancery.engine.EngineException.ModelRefused.Finding;
import org.chancery.engine.model.graph.BpmnDom;

/**
 * Requires inbox columns to be non-personal, shared fields, because every department with a task in the case sees them.
 */
final class InboxColumnRule implements ModelRule {

    @Override
    public Stream<Finding> check(ParsedDeployment files) {
        return files.processes().stream()
                .flatMap(file -> BpmnDom.children(file.root(), "process")
                        .filter(element -> BpmnDom.property(element, ProcessMetadata.INBOX_COLUMNS)
                                .isPresent())
                        .flatMap(process -> invalidColumns(files, ProcessMetadata.of(file, process.getAttribute("id")))
                                .map(key ->
                                        ModelRule.finding(file, process, "model.inbox-column", Map.of("name", key)))));
    }

    private static Stream<String> invalidColumns(ParsedDeployment files, ProcessMetadata process) {
        return process.inboxColumns().stream()
                .filter(key -> process.findColumnField(
                                key, form -> Optional.ofNullable(files.forms().get(form)))
                        .isEmpty());
    }
}
