package org.chancery.engine.model;

import static org.chancery.engine.model.ModelRule.finding;

import java.util.Map;
import java.util.stream.Stream;
import org.chancery.engine.CityCaseService;
import org.chancery.engine.EngineException.ModelRefused.Finding;
import org.chancery.engine.form.FormSchema;
import org.chancery.engine.gate.PublicFacts;
import org.chancery.engine.model.graph.BpmnDom;
import org.w3c.dom.Element;

/**
 * Forbids exchanging personal fields or reserved variables with external workers or other cases, because they would be
 * in plaintext. Only the step that reads the twin may set a personal field; its household data is encrypted.
 */
final class WorkerVariableRule implements ModelRule {

    private static final Map<String, String> CODES = Map.of(
            ProcessMetadata.WORKER_INPUTS,
            "model.worker-input",
            ProcessMetadata.WORKER_RESULTS,
            "model.worker-result",
            MessageDeclarations.FIELDS,
            "model.message-field");

    @Override
    public Stream<Finding> check(ParsedDeployment files) {
        return files.processes().stream()
                .flatMap(file -> BpmnDom.walk(file.root())
                        .filter(element -> BpmnDom.isExtension(element, "property")
                                && CODES.containsKey(element.getAttribute("name")))
                        .flatMap(element -> PublicFacts.parseNames(element.getAttribute("value")).stream()
                                .filter(name -> FormSchema.RESERVED.contains(name)
                                        || files.personalFields().contains(name) && !isTwinReadResult(element))
                                .sorted()
                                .map(name -> finding(
                                        file,
                                        element,
                                        CODES.get(element.getAttribute("name")),
                                        Map.of("name", name)))));
    }

    private static boolean isTwinReadResult(Element property) {
        return property.getAttribute("name").equals(ProcessMetadata.WORKER_RESULTS)
                && BpmnDom.owner(property)
                        .flatMap(task -> BpmnDom.extension(task, "topic"))
                        .filter(CityCaseService.READ_TOPIC::equals)
                        .isPresent();
    }
}
