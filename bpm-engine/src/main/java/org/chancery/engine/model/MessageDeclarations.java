package org.chancery.engine.model;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.chancery.engine.gate.PublicFacts;
import org.chancery.engine.model.graph.BpmnDom;
import org.w3c.dom.Element;

/**
 * The messages that a process exchanges with other cases (BPMN 2.0 §10.2.3, §10.4.5).
 *
 * @param outgoing the outgoing messages by id of the sending task or event
 * @param fields by element id, the variables that are sent or that an incoming message may set
 * @param incoming the name of the message that each receive task or catching event waits for, by its id
 */
public record MessageDeclarations(
        Map<String, OutgoingMessage> outgoing, Map<String, Set<String>> fields, Map<String, String> incoming) {

    /** Name of the built-in handler that sends messages. */
    public static final String HANDLER_NAME = "sendMessage";

    /** Extension property of a sending or receiving element; see {@link #fields}. */
    static final String FIELDS = "messageFields";

    /** The field that the engine adds to every message: the number of the sending case. */
    public static final String SENDER = "sender";

    static final String RECIPIENT = "recipient";
    private static final int MAX_NAME_LENGTH = 255;

    /** @param recipient the variable that holds the other case's number */
    public record OutgoingMessage(String name, String recipient) {}

    static MessageDeclarations of(ModelFile file, Element process) {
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
                    .ifPresent(names -> fields.put(at.getAttribute("id"), PublicFacts.parseNames(names)));
        });
        return new MessageDeclarations(outgoing, fields, incoming);
    }

    /** Returns the ids of the elements that wait for the message. */
    public List<String> findReceivers(String message) {
        return incoming.keySet().stream()
                .filter(element -> incoming.get(element).equals(message))
                .toList();
    }

    /** Returns the element's message fields; empty if the model declares none. */
    public Set<String> fieldsAt(String element) {
        return fields.getOrDefault(element, Set.of());
    }

    /** Returns whether the element references the send handler, even if it is misconfigured. */
    static boolean callsSendHandler(Element at) {
        return BpmnDom.attributes(at)
                .anyMatch(attribute -> attribute.getNodeValue().strip().equals("${" + HANDLER_NAME + "}"));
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
