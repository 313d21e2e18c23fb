package org.chancery.engine.model;

import static org.chancery.engine.model.ModelRule.finding;

import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.chancery.engine.api.EngineException.ModelRefused.Finding;
import org.chancery.engine.model.graph.BpmnDom;
import org.chancery.engine.spi.form.FormSchema;
import org.w3c.dom.Element;

/**
 * Forbids a model to set the applicant, organisation or case number variables in any scope; they are written only on
 * submission. Passing them on under the same name is allowed.
 */
final class ReservedNameRule implements ModelRule.ElementRule {

    /** Attributes that name a variable which the engine then writes. */
    private static final Set<String> OUTPUT_ATTRIBUTES = Set.of(
            "resultVariable",
            "resultVariableName",
            "elementVariable",
            "initiator",
            "errorCodeVariable",
            "errorMessageVariable",
            "escalationCodeVariable");

    @Override
    public Stream<Finding> check(ParsedDeployment files, ModelFile file, Element element) {
        if (BpmnDom.isExtension(element, "in")
                && BpmnDom.owner(element)
                        .filter(owner -> BpmnDom.is(owner, "signalEventDefinition"))
                        .isPresent()) {
            return Stream.of(
                    finding(file, element, "model.signal-payload", Map.of())); // it would write into other cases
        }
        Stream<Finding> variables = writtenVariables(element)
                .filter(FormSchema.RESERVED::contains)
                .map(name -> finding(file, element, "model.reserved-name", Map.of("name", name)));
        return Stream.concat(variables, checkBusinessKey(file, element));
    }

    /** The business key is the case number. Set on another process, it would identify a different case. */
    private static Stream<Finding> checkBusinessKey(ModelFile file, Element element) {
        return BpmnDom.attributes(element)
                .filter(attribute -> "businessKey".equals(attribute.getLocalName()))
                .filter(attribute -> !attribute.getNodeValue().matches("[#$]\\{\\s*caseNumber\\s*}"))
                .map(attribute ->
                        finding(file, element, "model.business-key", Map.of("key", attribute.getNodeValue())));
    }

    private static Stream<String> writtenVariables(Element element) {
        Stream<String> attributes = OUTPUT_ATTRIBUTES.stream()
                .sorted()
                .flatMap(name -> Stream.concat(
                        BpmnDom.extension(element, name).stream(), Stream.of(element.getAttribute(name))));
        return Stream.concat(attributes, parameters(element)).map(String::strip);
    }

    private static Stream<String> parameters(Element element) {
        return switch (String.valueOf(element.getLocalName())) {
            case "inputParameter", "outputParameter" -> Stream.of(element.getAttribute("name"));
            case "in", "out" ->
                element.getAttribute("source").equals(element.getAttribute("target"))
                                && !element.hasAttribute("sourceExpression")
                        ? Stream.empty()
                        : Stream.of(element.getAttribute("target"));
            case "formField" -> Stream.of(element.getAttribute("id"));
            case "inputDataItem" -> Stream.of(element.getAttribute("name"));
            default -> Stream.empty();
        };
    }
}
