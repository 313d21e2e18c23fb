package org.chancery.engine.model;

import static org.chancery.engine.model.ModelRule.finding;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.chancery.engine.api.EngineException.ModelRefused.Finding;
import org.chancery.engine.model.graph.BpmnDom;
import org.w3c.dom.Element;

/**
 * Requires each message to start at most one process, new or deployed. The engine detects this only while deploying.
 */
final class StartMessageRule implements ModelRule {

    private record Start(ModelFile file, String process, Element event, String message) {}

    private final Function<String, Optional<String>> processStartedBy;

    /** @param processStartedBy maps a message name to the key of the deployed process that it starts */
    StartMessageRule(Function<String, Optional<String>> processStartedBy) {
        this.processStartedBy = processStartedBy;
    }

    @Override
    public Stream<Finding> check(ParsedDeployment files) {
        Set<String> replaced = files.processes().stream()
                .flatMap(file -> file.graph().executableProcesses())
                .map(process -> process.getAttribute("id"))
                .collect(Collectors.toSet());
        Map<String, String> owners = new HashMap<>();
        List<Finding> findings = new ArrayList<>();
        files.processes().stream().flatMap(StartMessageRule::starts).forEach(start -> {
            String owner = owners.computeIfAbsent(
                    start.message(),
                    name -> processStartedBy
                            .apply(name)
                            .filter(key -> !replaced.contains(key))
                            .orElse(start.process()));
            if (!owner.equals(start.process())) {
                findings.add(finding(
                        start.file(),
                        start.event(),
                        "model.start-message",
                        Map.of("name", start.message(), "process", owner)));
            }
        });
        return findings.stream();
    }

    private static Stream<Start> starts(ModelFile file) {
        Map<String, String> names = new HashMap<>();
        BpmnDom.children(file.root())
                .filter(element -> BpmnDom.is(element, "message")
                        && !element.getAttribute("name").isEmpty())
                .forEach(element -> names.put(element.getAttribute("id"), element.getAttribute("name")));
        return file.graph()
                .executableProcesses()
                .flatMap(process -> BpmnDom.children(process, "startEvent")
                        .flatMap(event -> BpmnDom.children(event)
                                .flatMap(definition ->
                                        Stream.ofNullable(names.get(definition.getAttribute("messageRef"))))
                                .map(name -> new Start(file, process.getAttribute("id"), event, name))));
    }
}
