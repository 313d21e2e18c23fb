package org.chancery.engine.model;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.chancery.engine.api.EngineException.ModelRefused.Finding;
import org.chancery.engine.model.graph.BpmnDom;
import org.chancery.engine.model.graph.BpmnNode;
import org.chancery.engine.spi.model.MessageDeclarations;
import org.w3c.dom.Element;

/** Requires a message to carry the fields that its receivers in the same deployment declare. */
final class MessagePayloadRule implements ModelRule {

    private record Endpoint(ModelFile file, BpmnNode node, String message, Set<String> fields) {

        boolean sends() {
            return node.isThrowing() || node.is("sendTask");
        }
    }

    @Override
    public Stream<Finding> check(ParsedDeployment files) {
        List<Endpoint> endpoints = files.processes().stream()
                .flatMap(file -> file.graph().scopes().stream()
                        .flatMap(scope -> scope.nodes().stream())
                        .flatMap(node -> endpoint(file, node).stream()))
                .toList();
        // A sender may mean any one of the receivers, so only the fields that all of them declare are required.
        Map<String, Set<String>> required = new HashMap<>();
        endpoints.stream()
                .filter(endpoint -> !endpoint.sends())
                .forEach(receiver -> required.computeIfAbsent(
                                receiver.message(), first -> new TreeSet<>(receiver.fields()))
                        .retainAll(receiver.fields()));
        return endpoints.stream()
                .filter(sender -> MessageDeclarationParser.callsSendHandler(definition(sender.node())))
                .flatMap(sender -> required.getOrDefault(sender.message(), Set.of()).stream()
                        .filter(field -> !sender.fields().contains(field) && !field.equals(MessageDeclarations.SENDER))
                        .limit(1)
                        .map(field -> ModelRule.finding(
                                sender.file(),
                                sender.node().element(),
                                "model.message-payload",
                                Map.of("message", sender.message(), "name", field))));
    }

    private static Optional<Endpoint> endpoint(ModelFile file, BpmnNode node) {
        return file.graph()
                .find(definition(node).getAttribute("messageRef"))
                .map(message -> new Endpoint(
                        file,
                        node,
                        message.getAttribute("name"),
                        BpmnDom.parseNames(BpmnDom.property(node.element(), MessageDeclarationParser.FIELDS)
                                .orElse(""))));
    }

    private static Element definition(BpmnNode node) {
        return node.definition("message").orElse(node.element());
    }
}
