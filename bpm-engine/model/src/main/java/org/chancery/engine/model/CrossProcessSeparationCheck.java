package org.chancery.engine.model;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.chancery.engine.api.EngineException.ModelRefused.Finding;
import org.chancery.engine.model.graph.BpmnDom;
import org.w3c.dom.Element;

/**
 * Checks that each {@code separateFrom} reference to another process resolves in that process's latest version.
 * Deployed processes are checked too, so a new version cannot remove a step that they rely on.
 */
final class CrossProcessSeparationCheck {

    /** @param name {@code PROCESS/ID} */
    private record Reference(ModelFile file, String process, Element property, String name) {

        String targetProcess() {
            return name.substring(0, name.indexOf('/'));
        }

        String targetStep() {
            return name.substring(name.indexOf('/') + 1);
        }
    }

    private record ProcessVersion(ModelFile file, Element element, boolean incoming) {}

    private final Map<String, ProcessVersion> latest = new TreeMap<>();

    /**
     * Their running cases call the latest version of other processes, so renaming a step in both would disable the
     * check.
     */
    private final List<ProcessVersion> replaced = new ArrayList<>();

    /** @param resources the deployment's files by name; other rules report unreadable ones */
    CrossProcessSeparationCheck(Map<String, byte[]> resources) {
        resources.forEach((name, content) -> {
            if (name.endsWith(".bpmn")) {
                read(name, content, true).forEach(process -> latest.put(key(process), process));
            }
        });
    }

    /** Registers the latest deployed version of a process. */
    void addDeployed(String key, String fileName, byte[] content) {
        read(fileName, content, false)
                .filter(process -> key(process).equals(key))
                .forEach(process -> {
                    if (latest.putIfAbsent(key, process) != null) {
                        replaced.add(process);
                    }
                });
    }

    static boolean isCrossProcessReference(Element property, String name) {
        return SeparationRule.SEPARATE_FROM.equals(property.getAttribute("name")) && name.contains("/");
    }

    Stream<Finding> findings() {
        Stream<Finding> inLatest = references(latest.values())
                .filter(reference -> !resolves(reference))
                .flatMap(this::reportUnresolved);
        Stream<Finding> inReplaced = references(replaced)
                .filter(reference -> !reference.targetProcess().equals(reference.process()) && !resolves(reference))
                .flatMap(this::reportRemovedStep);
        return Stream.concat(inLatest, inReplaced);
    }

    private boolean resolves(Reference reference) {
        return Optional.ofNullable(latest.get(reference.targetProcess()))
                .flatMap(process -> SeparationRule.find(process.element(), reference.targetStep()))
                .filter(SeparationRule::isStaffTask)
                .isPresent();
    }

    private Stream<Finding> reportUnresolved(Reference reference) {
        if (isIncoming(reference.process())) {
            return Stream.of(ModelRule.finding(
                    reference.file(), reference.property(), "model.separate-from", Map.of("value", reference.name())));
        }
        return reportRemovedStep(reference);
    }

    private Stream<Finding> reportRemovedStep(Reference reference) {
        Map<String, Object> details = Map.of("process", reference.process(), "step", reference.targetStep());
        return Stream.ofNullable(latest.get(reference.targetProcess()))
                .filter(ProcessVersion::incoming)
                .map(process -> ModelRule.finding(process.file(), process.element(), "model.separate-needed", details));
    }

    private boolean isIncoming(String key) {
        return latest.get(key).incoming();
    }

    private static Stream<Reference> references(Collection<ProcessVersion> processes) {
        return processes.stream()
                .flatMap(process -> BpmnDom.walk(process.element())
                        .filter(at -> BpmnDom.isExtension(at, "property"))
                        .flatMap(property -> BpmnDom.parseNames(property.getAttribute("value")).stream()
                                .filter(name -> isCrossProcessReference(property, name))
                                .sorted()
                                .map(name -> new Reference(process.file(), key(process), property, name))));
    }

    private static String key(ProcessVersion process) {
        return process.element().getAttribute("id");
    }

    private static Stream<ProcessVersion> read(String name, byte[] content, boolean incoming) {
        return ModelFile.tryRead(name, content)
                .flatMap(file -> file.graph().processes().map(at -> new ProcessVersion(file, at, incoming)));
    }
}
