package org.chancery.engine.model;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.chancery.engine.gate.PublicFacts;
import org.w3c.dom.Element;

/**
 * The messages that a process exchanges with other cases (BPMN 2.0 §10.2.3, §10.4.5).
 *
 * @param sendings the outgoing messages by id of the sending task or event
 * @param fields by element id, the variables that are sent or that an incoming message may set
 */
public record Messaging(Map<String, Sending> sendings, Map<String, Set<String>> fields) {

    /** Name of the built-in handler that sends messages. */
    public static final String WORK = "sendMessage";

    /** Extension property of a sending or receiving element; see {@link #fields}. */
    static final String FIELDS = "messageFields";

    private static final String RECIPIENT = "recipient";
    private static final int LONGEST_NAME = 255;

    /** @param recipient the variable that holds the other case's number */
    public record Sending(String name, String recipient) {}

    static Messaging of(ModelFile file, Element process) {
        Map<String, Sending> sendings = new HashMap<>();
        Map<String, Set<String>> fields = new HashMap<>();
        Bpmn.all(process).forEach(at -> {
            sending(file, at).ifPresent(sending -> sendings.put(holder(at).getAttribute("id"), sending));
            Bpmn.property(at, FIELDS).ifPresent(names -> fields.put(at.getAttribute("id"), PublicFacts.names(names)));
        });
        return new Messaging(sendings, fields);
    }

    /** Returns the element's message fields; empty if the model declares none. */
    public Set<String> fieldsAt(String element) {
        return fields.getOrDefault(element, Set.of());
    }

    /** Returns whether the element references the send handler, even if it is misconfigured. */
    static boolean calls(Element at) {
        return Bpmn.attributes(at)
                .anyMatch(attribute -> attribute.getNodeValue().strip().equals("${" + WORK + "}"));
    }

    /** Returns the element's outgoing message; empty if it sends none or lacks the name or recipient. */
    static Optional<Sending> sending(ModelFile file, Element at) {
        if (!calls(at) || !Bpmn.is(at, "sendTask") && !Bpmn.is(at, "messageEventDefinition")) {
            return Optional.empty();
        }
        return Bpmn.children(file.root())
                .filter(one -> Bpmn.is(one, "message") && one.getAttribute("id").equals(at.getAttribute("messageRef")))
                .map(message -> message.getAttribute("name"))
                .filter(name -> !name.isBlank() && name.length() <= LONGEST_NAME)
                .findFirst()
                .flatMap(name -> Bpmn.property(holder(at), RECIPIENT)
                        .filter(variable -> !variable.isEmpty())
                        .map(variable -> new Sending(name, variable)));
    }

    static Element holder(Element at) {
        return Bpmn.is(at, "messageEventDefinition") ? (Element) at.getParentNode() : at;
    }
}
