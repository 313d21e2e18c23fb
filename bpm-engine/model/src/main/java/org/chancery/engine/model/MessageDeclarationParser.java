package org.chancery.engine.model;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.chancery.engine.model.graph.BpmnDom;
import org.chancery.engine.spi.model.MessageDeclarations;
import org.chancery.engine.spi.model.MessageDeclarations.OutgoingMessage;
import org.w3c.dom.Element;

/** Reads the messages that a process sends and receives from its model. */
final class MessageDeclarationParser {

    /** Extension property of a sending or receiving element; see {@link MessageDeclarations#fields}. */
    static final String FIELDS = "messageFields";

    static final String RECIPIENT = "recipient";

    private static final int MAX_NAME_LENGTH = 255;

    private MessageDeclarationParser() {}

    static MessageDeclarations parse(ModelFile file, Element process) {
        Map<String, OutgoingMessage> outgoing = new HashMap<>();
        Map<String, Set<String>> fields = new HashMap<>();
        Map<String, String> incoming = new HashMap<>();
        BpmnDom.walk(process).forEach(at -> {
            if (Stream.of("receiveTask", "intermediateCatchEvent", "boundaryEvent", "startEvent")
                    .anyMatch(kind -> BpmnDom.is(owner(at), kind))) {
                findName(file, at).ifPresent(name -> incoming.put(owner(at).getAttribute("id"), name));
            }
            parseOutgoing(file, at).ifPresent(message -> outgoing.put(owner(at).getAttribute("id"), message));
            BpmnDom.property(at, FIELDS)
                    .ifPresent(names -> fields.put(at.getAttribute("id"), BpmnDom.parseNames(names)));
        });
        return new MessageDeclarations(outgoing, fields, incoming);
    }

    /** Returns whether the element references the send handler, even if it is misconfigured. */
    static boolean callsSendHandler(Element at) {
        return BpmnDom.attributes(at)
                .anyMatch(attribute ->
                        attribute.getNodeValue().strip().equals("${" + MessageDeclarations.HANDLER_NAME + "}"));
    }

    /** Returns the element's outgoing message; empty if it sends none or lacks the name or recipient. */
    static Optional<OutgoingMessage> parseOutgoing(ModelFile file, Element at) {
        if (!callsSendHandler(at) || !BpmnDom.is(at, "sendTask") && !BpmnDom.is(at, "messageEventDefinition")) {
            return Optional.empty();
        }
        return findName(file, at)
                .flatMap(name -> BpmnDom.property(owner(at), RECIPIENT)
                        .filter(variable -> !variable.isEmpty())
                        .map(variable -> new OutgoingMessage(name, variable)));
    }

    private static Optional<String> findName(ModelFile file, Element at) {
        return BpmnDom.children(file.root())
                .filter(one ->
                        BpmnDom.is(one, "message") && one.getAttribute("id").equals(at.getAttribute("messageRef")))
                .map(message -> message.getAttribute("name"))
                .filter(name -> !name.isBlank() && name.length() <= MAX_NAME_LENGTH)
                .findFirst();
    }

    static Element owner(Element at) {
        return BpmnDom.is(at, "messageEventDefinition") ? (Element) at.getParentNode() : at;
    }
}
