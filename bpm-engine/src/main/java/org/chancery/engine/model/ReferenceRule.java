package org.chancery.engine.model;

import static org.chancery.engine.model.Rule.finding;

import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.chancery.engine.EngineException.ModelRefused.Finding;
import org.chancery.engine.model.standard.Lint;
import org.w3c.dom.Element;

/**
 * Requires all references to resolve. Forms and decisions must be in the same deployment; called processes may also be
 * deployed already. Forms must be referenced by key: for legacy file references, the engine has no version that a
 * record could identify.
 */
final class ReferenceRule implements Rule {

    @Override
    public Stream<Finding> check(Files files) {
        Set<String> decisions = ids(files.decisions().stream(), "decision");
        Set<String> processes = files.processes().stream()
                .flatMap(file -> Bpmn.children(file.root()))
                .filter(at -> Bpmn.is(at, "process") && Lint.isExecutable(at))
                .map(at -> at.getAttribute("id"))
                .collect(Collectors.toSet());
        return Stream.concat(
                missing(files, decisions, processes),
                files.processes().stream().flatMap(file -> Bpmn.all(file.root()).flatMap(at -> formKeys(file, at))));
    }

    private static Stream<Finding> formKeys(ModelFile file, Element at) {
        return Bpmn.attributes(at)
                .filter(attribute -> "formKey".equals(attribute.getLocalName()))
                .map(attribute -> finding(file, at, "model.form-key", Map.of("form", attribute.getNodeValue())));
    }

    private static Stream<Finding> missing(Files files, Set<String> decisions, Set<String> processes) {
        return files.processes().stream()
                .flatMap(file -> Bpmn.all(file.root())
                        .flatMap(at -> Stream.of(
                                        missing(
                                                file,
                                                at,
                                                "form",
                                                FormReference.of(at),
                                                files.forms().keySet()),
                                        missing(file, at, "decision", Bpmn.extension(at, "decisionRef"), decisions),
                                        called(at)
                                                .filter(key -> isBoundHere(at)
                                                        || !files.known().test(key))
                                                .flatMap(key ->
                                                        missing(file, at, "process", Optional.of(key), processes)))
                                .flatMap(Optional::stream)));
    }

    private static Optional<String> called(Element at) {
        return Bpmn.is(at, "callActivity") ? Optional.of(at.getAttribute("calledElement")) : Optional.empty();
    }

    /** With this binding, the engine searches only the same deployment. */
    private static boolean isBoundHere(Element call) {
        return Bpmn.extension(call, "calledElementBinding").orElse("").equals("deployment");
    }

    private static Optional<Finding> missing(
            ModelFile file, Element at, String kind, Optional<String> key, Set<String> present) {
        return key.filter(name -> !present.contains(name))
                .map(name -> finding(file, at, "model.missing-" + kind, Map.of("key", name)));
    }

    private static Set<String> ids(Stream<ModelFile> files, String localName) {
        return files.flatMap(file -> Bpmn.all(file.root()))
                .filter(at -> localName.equals(at.getLocalName()))
                .map(at -> at.getAttribute("id"))
                .collect(Collectors.toSet());
    }
}
