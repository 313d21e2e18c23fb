package org.chancery.engine.model;

import static org.chancery.engine.model.ModelRule.finding;

import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.chancery.engine.api.EngineException.ModelRefused.Finding;
import org.chancery.engine.model.graph.BpmnDom;
import org.w3c.dom.Element;

/**
 * Requires all references to resolve. Forms and decisions must be in the same deployment; called processes may also be
 * deployed already. Forms must be referenced by key: for legacy file references, the engine has no version that a
 * record could identify.
 */
final class ReferenceRule implements ModelRule {

    @Override
    public Stream<Finding> check(ParsedDeployment files) {
        Set<String> forms = files.forms().keySet();
        Set<String> decisions = ids(files.decisions().stream(), "decision");
        Set<String> processes = files.processes().stream()
                .flatMap(file -> file.graph().executableProcesses())
                .map(element -> element.getAttribute("id"))
                .collect(Collectors.toSet());
        ElementRule missing = (all, file, element) -> {
            Optional<String> called = calledElement(element)
                    .filter(key ->
                            hasDeploymentBinding(element) || !all.isDeployed().test(key));
            Optional<String> decision = BpmnDom.extension(element, "decisionRef");
            return Stream.of(
                            findMissing(file, element, "form", BpmnDom.formKey(element), forms),
                            findMissing(file, element, "decision", decision, decisions),
                            findMissing(file, element, "process", called, processes),
                            BpmnDom.extension(element, "calledElementTenantId")
                                    .filter(tenant -> !tenant.isEmpty())
                                    .map(tenant -> finding(file, element, "model.tenant", Map.of("tenant", tenant))))
                    .flatMap(Optional::stream);
        };
        ElementRule formKeys = (all, file, element) -> checkFormKeys(file, element);
        return Stream.concat(missing.check(files), formKeys.check(files));
    }

    private static Stream<Finding> checkFormKeys(ModelFile file, Element element) {
        return BpmnDom.attributes(element)
                .filter(attribute -> "formKey".equals(attribute.getLocalName()))
                .map(attribute -> finding(file, element, "model.form-key", Map.of("form", attribute.getNodeValue())));
    }

    private static Optional<String> calledElement(Element element) {
        return BpmnDom.is(element, "callActivity")
                ? Optional.of(element.getAttribute("calledElement"))
                : Optional.empty();
    }

    /** With this binding, the engine searches only the same deployment. */
    static boolean hasDeploymentBinding(Element call) {
        return BpmnDom.extension(call, "calledElementBinding").orElse("").equals("deployment");
    }

    private static Optional<Finding> findMissing(
            ModelFile file, Element element, String kind, Optional<String> key, Set<String> present) {
        return key.filter(name -> !present.contains(name))
                .map(name -> finding(file, element, "model.missing-" + kind, Map.of("key", name)));
    }

    private static Set<String> ids(Stream<ModelFile> files, String localName) {
        return files.flatMap(file -> BpmnDom.walk(file.root()))
                .filter(element -> localName.equals(element.getLocalName()))
                .map(element -> element.getAttribute("id"))
                .collect(Collectors.toSet());
    }
}
