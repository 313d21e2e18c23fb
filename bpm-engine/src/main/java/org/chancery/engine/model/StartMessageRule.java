package org.chancery.engine.model;

import static org.chancery.engine.model.Rule.finding;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.chancery.engine.EngineException.ModelRefused.Finding;
import org.chancery.engine.model.standard.Lint;
import org.w3c.dom.Element;

/**
 * Requires each message to start at most one process, new or deployed. The engine detects this only while deploying.
 */
final class StartMessageRule implements Rule {

    private record Start(ModelFile file, String process, Element event, String message) {}

    private final Function<String, Optional<String>> begun;

    /** @param begun maps a message name to the key of the deployed process that it starts */
    StartMessageRule(Function<String, Optional<String>> begun) {
        this.begun = begun;
    }

    @Override
    public Stream<Finding> check(Files files) {
        Set<String> replaced = files.processes().stream()
                .flatMap(StartMessageRule::processes)
                .map(process -> process.getAttribute("id"))
                .collect(Collectors.toSet());
        Map<String, String> takers = new HashMap<>();
        List<Finding> findings = new ArrayList<>();
        files.processes().stream().flatMap(StartMessageRule::starts).forEach(start -> {
            String taker = takers.computeIfAbsent(
                    start.message(),
                    name -> begun.apply(name)
                            .filter(key -> !replaced.contains(key))
                            .orElse(start.process()));
            if (!taker.equals(start.process())) {
                findings.add(finding(
                        start.file(),
                        start.event(),
                        "model.start-message",
                        Map.of("name", start.message(), "process", taker)));
            }
        });
        return findings.stream();
    }

    private static Stream<Element> processes(ModelFile file) {
        return Bpmn.children(file.root()).filter(at -> Bpmn.is(at, "process") && Lint.isExecutable(at));
    }

    private static Stream<Start> starts(ModelFile file) {
        Map<String, String> names = new HashMap<>();
        Bpmn.children(file.root())
                .filter(at -> Bpmn.is(at, "message") && !at.getAttribute("name").isEmpty())
                .forEach(at -> names.put(at.getAttribute("id"), at.getAttribute("name")));
        return processes(file)
                .flatMap(process -> Bpmn.children(process)
                        .filter(at -> Bpmn.is(at, "startEvent"))
                        .flatMap(event -> Bpmn.children(event)
                                .flatMap(definition ->
                                        Stream.ofNullable(names.get(definition.getAttribute("messageRef"))))
                                .map(name -> new Start(file, process.getAttribute("id"), event, name))));
    }
}
