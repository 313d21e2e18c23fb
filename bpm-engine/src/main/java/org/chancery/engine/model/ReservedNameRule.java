package org.chancery.engine.model;

import static org.chancery.engine.model.Rule.finding;

import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.chancery.engine.EngineException.ModelRefused.Finding;
import org.chancery.engine.form.FormSchema;
import org.w3c.dom.Element;

/**
 * Forbids a model to set the applicant, organisation or case number variables in any scope; they are written only on
 * submission. Passing them on under the same name is allowed.
 */
final class ReservedNameRule implements Rule {

    /** Attributes that name a variable which the engine then writes. */
    private static final Set<String> WRITING = Set.of(
            "resultVariable",
            "resultVariableName",
            "elementVariable",
            "initiator",
            "errorCodeVariable",
            "errorMessageVariable",
            "escalationCodeVariable");

    @Override
    public Stream<Finding> check(Files files) {
        return files.processes().stream()
                .flatMap(file -> Bpmn.all(file.root())
                        .flatMap(at -> Stream.concat(
                                written(at)
                                        .filter(FormSchema.RESERVED::contains)
                                        .map(name -> finding(file, at, "model.reserved-name", Map.of("name", name))),
                                businessKey(file, at))));
    }

    /** The business key is the case number. Set on another process, it would identify a different case. */
    private static Stream<Finding> businessKey(ModelFile file, Element at) {
        return Bpmn.attributes(at)
                .filter(attribute -> "businessKey".equals(attribute.getLocalName()))
                .map(attribute -> finding(file, at, "model.business-key", Map.of("key", attribute.getNodeValue())));
    }

    private static Stream<String> written(Element at) {
        Stream<String> attributes = WRITING.stream()
                .sorted()
                .flatMap(name -> Stream.concat(Bpmn.extension(at, name).stream(), Stream.of(at.getAttribute(name))));
        return Stream.concat(attributes, parameters(at)).map(String::strip);
    }

    private static Stream<String> parameters(Element at) {
        return switch (String.valueOf(at.getLocalName())) {
            case "inputParameter", "outputParameter" -> Stream.of(at.getAttribute("name"));
            case "in", "out" ->
                at.getAttribute("source").equals(at.getAttribute("target")) && !at.hasAttribute("sourceExpression")
                        ? Stream.empty()
                        : Stream.of(at.getAttribute("target"));
            case "formField" -> Stream.of(at.getAttribute("id"));
            case "inputDataItem" -> Stream.of(at.getAttribute("name"));
            default -> Stream.empty();
        };
    }
}
