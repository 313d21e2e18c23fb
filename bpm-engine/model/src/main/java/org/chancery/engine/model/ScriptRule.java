package org.chancery.engine.model;

import static org.chancery.engine.model.ModelRule.finding;

import java.util.Map;
import java.util.stream.Stream;
import org.chancery.engine.api.EngineException.ModelRefused.Finding;
import org.chancery.engine.model.graph.BpmnDom;
import org.w3c.dom.Element;

/**
 * Forbids scripts. Only FEEL, which has no side effects, is allowed: in conditions, and in input and output parameters,
 * which map a decision's outputs to variables.
 */
final class ScriptRule implements ModelRule {

    /** The only allowed task type. Shell and mail tasks would run on this machine. */
    private static final String EXTERNAL_TYPE = "external";

    @Override
    public Stream<Finding> check(ParsedDeployment files) {
        return Stream.concat(
                files.processes().stream()
                        .flatMap(file ->
                                BpmnDom.walk(file.root()).flatMap(element -> checkProcessElement(file, element))),
                files.decisions().stream()
                        .flatMap(file ->
                                BpmnDom.walk(file.root()).flatMap(element -> checkDecisionElement(file, element))));
    }

    private Stream<Finding> checkProcessElement(ModelFile file, Element element) {
        // match by local name only, as Operaton does
        if ("scriptTask".equals(element.getLocalName())
                || ("script".equals(element.getLocalName()) && !isFeelParameter(element))) {
            return Stream.of(finding(file, element, "model.script", Map.of("kind", element.getLocalName())));
        }
        if ("connector".equals(element.getLocalName())) {
            return Stream.of(finding(file, element, "model.connector", Map.of()));
        }
        // check every element: message throw and end events run like service tasks
        String type = BpmnDom.extension(element, "type").orElse(EXTERNAL_TYPE);
        if (!EXTERNAL_TYPE.equals(type)) {
            return Stream.of(finding(file, element, "model.task-type", Map.of("type", type)));
        }
        String language = element.getAttribute("language");
        boolean conditional = BpmnDom.is(element, "conditionExpression") || BpmnDom.is(element, "condition");
        if (conditional && BpmnDom.extension(element, "resource").isPresent()) {
            return Stream.of(finding(file, element, "model.script", Map.of("kind", "resource")));
        }
        if (conditional && !language.isEmpty() && !"feel".equals(language)) {
            return Stream.of(finding(file, element, "model.language", Map.of("language", language)));
        }
        return Stream.empty();
    }

    private static boolean isFeelParameter(Element script) {
        return BpmnDom.isExtension(script, "script")
                && "feel".equals(script.getAttribute("scriptFormat"))
                && !script.hasAttribute("resource")
                && script.getParentNode() instanceof Element parent
                && (BpmnDom.isExtension(parent, "inputParameter") || BpmnDom.isExtension(parent, "outputParameter"));
    }

    private Stream<Finding> checkDecisionElement(ModelFile file, Element element) {
        return Stream.of("expressionLanguage", "typeLanguage")
                .map(element::getAttribute)
                .filter(language -> !language.isEmpty() && !isFeel(language))
                .map(language -> finding(file, element, "model.language", Map.of("language", language)));
    }

    /** Accepts the name "feel" or one of the OMG's FEEL URIs. */
    private static boolean isFeel(String language) {
        return "feel".equalsIgnoreCase(language)
                || (language.matches("https?://www\\.omg\\.org/spec/.*") && language.contains("FEEL"));
    }
}
