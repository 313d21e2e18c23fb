package org.chancery.engine.model;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.chancery.engine.model.graph.BpmnDom;
import org.chancery.engine.model.graph.BpmnScope;
import org.chancery.engine.spi.form.FormSchema;

/**
 * The parsed files of a deployment.
 *
 * @param processes the well-formed BPMN files
 * @param decisions the well-formed DMN files
 * @param forms the forms by key
 * @param personalFields the keys of fields that any form marks as personal
 * @param handlerNames the service task handlers that models may call
 * @param isDeployed tests whether a process key is already deployed
 */
record ParsedDeployment(
        List<ModelFile> processes,
        List<ModelFile> decisions,
        Map<String, FormSchema> forms,
        Set<String> personalFields,
        Set<String> handlerNames,
        Predicate<String> isDeployed) {

    /** A process with the file and the deployment that contain it. */
    record Process(ParsedDeployment files, ModelFile file, BpmnScope scope) {
        String key() {
            return scope.element().getAttribute("id");
        }

        boolean callsLatest(String key) {
            return BpmnDom.walk(scope.element())
                    .anyMatch(call -> call.getAttribute("calledElement").equals(key)
                            && BpmnDom.extension(call, "calledElementBinding")
                                    .orElse("latest")
                                    .equals("latest"));
        }
    }

    Optional<Process> findProcess(String key) {
        return executableProcesses()
                .filter(process -> process.key().equals(key))
                .findFirst();
    }

    Stream<Process> executableProcesses() {
        return processes.stream()
                .flatMap(file -> file.graph()
                        .executableProcesses()
                        .map(process -> new Process(this, file, file.graph().scopeOf(process))));
    }
}
