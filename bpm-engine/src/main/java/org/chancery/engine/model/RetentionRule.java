package org.chancery.engine.model;

import static org.chancery.engine.model.ModelRule.finding;

import java.util.Map;
import java.util.stream.Stream;
import org.chancery.engine.EngineException.ModelRefused.Finding;
import org.chancery.engine.model.graph.BpmnDom;

/** Requires the process's retention period for personal data to be a number of days. */
final class RetentionRule implements ModelRule {

    @Override
    public Stream<Finding> check(ParsedDeployment files) {
        return files.processes().stream()
                .flatMap(file -> BpmnDom.walk(file.root())
                        .filter(element -> BpmnDom.isProperty(element, ProcessMetadata.RETENTION_DAYS))
                        .filter(element -> ProcessMetadata.parseDays(element.getAttribute("value"))
                                .isEmpty())
                        .map(element -> finding(
                                file, element, "model.retention", Map.of("value", element.getAttribute("value")))));
    }
}
