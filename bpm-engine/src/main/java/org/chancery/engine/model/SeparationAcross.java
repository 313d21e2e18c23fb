package org.chancery.engine.model;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.chancery.engine.EngineException.ModelRefused.Finding;
import org.chancery.engine.gate.PublicFacts;
import org.w3c.dom.Element;

/**
 * Checks that each {@code separateFrom} reference to another process resolves in that process's latest version.
 * Deployed processes are checked too, so a new version cannot remove a step that they rely on.
 */
final class SeparationAcross {

    /** @param name {@code PROCESS/ID} */
    private record Reference(ModelFile file, String process, Element property, String name) {

        String toProcess() {
            return name.substring(0, name.indexOf('/'));
        }

        String toStep() {
            return name.substring(name.indexOf('/') + 1);
        }
    }

    private record Process(ModelFile file, Element element, boolean fresh) {}

    private final Map<String, Process> newest = new TreeMap<>();

    /**
     * Their running cases call the latest version of other processes, so renaming a step in both would disable the
     * check.
     */
    private final List<Process> replaced = new ArrayList<>();

    /** @param resources the deployment's files by name; other rules report unreadable ones */
    SeparationAcross(Map<String, byte[]> resources) {
        resources.forEach((name, content) -> {
            if (name.endsWith(".bpmn")) {
                read(name, content, true).forEach(process -> newest.put(key(process), process));
            }
        });
    }

    /** Registers the latest deployed version of a process. */
    void inForce(String key, String fileName, byte[] content) {
        read(fileName, content, false)
                .filter(process -> key(process).equals(key))
                .forEach(process -> {
                    if (newest.putIfAbsent(key, process) != null) {
                        replaced.add(process);
                    }
                });
    }

    static boolean answersFor(Element property, String name) {
        return SeparationRule.SEPARATE_FROM.equals(property.getAttribute("name")) && name.contains("/");
    }

    Stream<Finding> findings() {
        Stream<Finding> ofNewest = references(newest.values())
                .filter(reference -> !holds(reference))
                .flatMap(this::finding);
        Stream<Finding> ofReplaced = references(replaced)
                .filter(reference -> !reference.toProcess().equals(reference.process()) && !holds(reference))
                .flatMap(this::needed);
        return Stream.concat(ofNewest, ofReplaced);
    }

    private boolean holds(Reference reference) {
        return Optional.ofNullable(newest.get(reference.toProcess()))
                .flatMap(process -> SeparationRule.find(process.element(), reference.toStep()))
                .filter(SeparationRule::isOfficial)
                .isPresent();
    }

    private Stream<Finding> finding(Reference reference) {
        if (isFresh(reference.process())) {
            return Stream.of(Rule.finding(
                    reference.file(), reference.property(), "model.separate-from", Map.of("value", reference.name())));
        }
        return needed(reference);
    }

    private Stream<Finding> needed(Reference reference) {
        Map<String, Object> details = Map.of("process", reference.process(), "step", reference.toStep());
        return Stream.ofNullable(newest.get(reference.toProcess()))
                .filter(Process::fresh)
                .map(process -> Rule.finding(process.file(), process.element(), "model.separate-needed", details));
    }

    private boolean isFresh(String key) {
        return newest.get(key).fresh();
    }

    private static Stream<Reference> references(Collection<Process> processes) {
        return processes.stream()
                .flatMap(process -> Bpmn.all(process.element())
                        .filter(at -> Bpmn.isExtension(at, "property"))
                        .flatMap(property -> PublicFacts.names(property.getAttribute("value")).stream()
                                .filter(name -> answersFor(property, name))
                                .sorted()
                                .map(name -> new Reference(process.file(), key(process), property, name))));
    }

    private static String key(Process process) {
        return process.element().getAttribute("id");
    }

    private static Stream<Process> read(String name, byte[] content, boolean fresh) {
        try {
            ModelFile file = ModelFile.read(name, content);
            return Bpmn.children(file.root())
                    .filter(at -> Bpmn.is(at, "process"))
                    .map(at -> new Process(file, at, fresh));
        } catch (ModelFile.Unreadable toldElsewhere) {
            return Stream.empty();
        }
    }
}
