package org.chancery.engine.model;

import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.chancery.engine.api.EngineException.ModelRefused.Finding;
import org.chancery.engine.model.graph.BpmnDom;
import org.w3c.dom.Element;

/** Limits the names and texts that the engine copies into its tables, where a longer one would fail at run time. */
final class NameLengthRule implements ModelRule.ElementRule {

    static final int MAX_NAME = 255;
    /** Leaves room for the suffixes that the engine adds. */
    private static final int MAX_ID = 200;

    private static final int MAX_TEXT = 4_000;
    private static final Set<String> NAMES = Set.of(
            "name",
            "topic",
            "target",
            "resultVariable",
            "elementVariable",
            "errorCodeVariable",
            "errorMessageVariable",
            "escalationCodeVariable",
            "targetNamespace",
            "assignee",
            "formKey",
            "formRef",
            "initiator");

    /** Attributes and properties with a list of names, each of which gets a row. */
    private static final Set<String> LISTS = Set.of(
            "candidateUsers",
            "candidateGroups",
            "candidateStarterUsers",
            "candidateStarterGroups",
            ProcessMetadataParser.WORKER_RESULTS,
            MessageDeclarationParser.FIELDS);

    @Override
    public Stream<Finding> check(ParsedDeployment files, ModelFile file, Element element) {
        Map<String, Integer> exceeded = new TreeMap<>();
        BpmnDom.attributes(element).forEach(attribute -> {
            String name = attribute.getLocalName();
            int max = switch (name) {
                case "id" -> MAX_ID;
                case "versionTag" -> 64;
                default -> NAMES.contains(name) ? MAX_NAME : Integer.MAX_VALUE;
            };
            if (attribute.getNodeValue().length() > max) {
                exceeded.put(name, max);
            }
            String list = name.equals("value") ? element.getAttribute("name") : name;
            if (LISTS.contains(list)
                    && Stream.of(attribute.getNodeValue().split(","))
                            .anyMatch(entry -> entry.strip().length() > MAX_NAME)) {
                exceeded.put(list, MAX_NAME);
            }
        });
        int max = BpmnDom.is(element, "timerEventDefinition")
                ? MAX_ID
                : BpmnDom.is(element, "documentation")
                                && element.getParentNode().getLocalName().equals("userTask")
                        ? MAX_TEXT
                        : 0;
        if (max > 0 && element.getTextContent().strip().length() > max) {
            exceeded.put(element.getLocalName(), max);
        }
        return exceeded.entrySet().stream()
                .map(part -> ModelRule.finding(
                        file, element, "model.name-length", Map.of("name", part.getKey(), "max", part.getValue())));
    }
}
