package org.chancery.engine.model;

import static org.chancery.engine.model.Rule.finding;

import java.util.Map;
import java.util.stream.Stream;
import org.chancery.engine.Dispatch;
import org.chancery.engine.EngineException.ModelRefused.Finding;
import org.chancery.engine.form.FormSchema;
import org.chancery.engine.gate.PublicFacts;
import org.w3c.dom.Element;

/**
 * Forbids exchanging personal fields or reserved variables with external workers or other cases, because they would be
 * in plaintext. Only the step that reads the twin may set a personal field; its household data is encrypted.
 */
final class WorkerVariableRule implements Rule {

    private static final Map<String, String> CODES = Map.of(
            ProcessFile.WORKER_INPUTS,
            "model.worker-input",
            ProcessFile.WORKER_RESULTS,
            "model.worker-result",
            Messaging.FIELDS,
            "model.message-field");

    @Override
    public Stream<Finding> check(Files files) {
        return files.processes().stream()
                .flatMap(file -> Bpmn.all(file.root())
                        .filter(at -> Bpmn.isExtension(at, "property") && CODES.containsKey(at.getAttribute("name")))
                        .flatMap(at -> PublicFacts.names(at.getAttribute("value")).stream()
                                .filter(name -> FormSchema.RESERVED.contains(name)
                                        || files.personal().contains(name) && !isReadFromTheTwin(at))
                                .sorted()
                                .map(name ->
                                        finding(file, at, CODES.get(at.getAttribute("name")), Map.of("name", name)))));
    }

    private static boolean isReadFromTheTwin(Element property) {
        return property.getAttribute("name").equals(ProcessFile.WORKER_RESULTS)
                && Bpmn.holder(property)
                        .flatMap(task -> Bpmn.extension(task, "topic"))
                        .filter(Dispatch.READ::equals)
                        .isPresent();
    }
}
