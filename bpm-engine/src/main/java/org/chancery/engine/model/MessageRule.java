package org.chancery.engine.model;

import java.util.Map;
import java.util.stream.Stream;
import org.chancery.engine.EngineException.ModelRefused.Finding;
import org.chancery.engine.model.graph.BpmnDom;

/** Requires every element that sends to another case to specify the message and the recipient. */
final class MessageRule implements ModelRule {

    @Override
    public Stream<Finding> check(ParsedDeployment files) {
        return files.processes().stream()
                .flatMap(file -> BpmnDom.walk(file.root())
                        .filter(MessageDeclarations::callsSendHandler)
                        .filter(element -> MessageDeclarations.parseOutgoing(file, element)
                                .filter(sending -> !files.personalFields().contains(sending.recipient()))
                                .isEmpty())
                        .map(element -> ModelRule.finding(
                                file, MessageDeclarations.owner(element), "model.message", Map.of())));
    }
}
