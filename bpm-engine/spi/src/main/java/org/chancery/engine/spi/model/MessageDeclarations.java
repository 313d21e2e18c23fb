package org.chancery.engine.spi.model;

import java.util.List;
import java.util.Map;
import java.util.Set;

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

    /** The field that the engine adds to every message: the number of the sending case. */
    public static final String SENDER = "sender";

    /** @param recipient the variable that holds the other case's number */
    public record OutgoingMessage(String name, String recipient) {}

    /** Returns the ids of the elements that wait for the message. */
    public List<String> findReceivers(String message) {
        return incoming.keySet().stream()
                .filter(element -> message.equals(incoming.get(element)))
                .toList();
    }

    /** Returns the element's message fields; empty if the model declares none. */
    public Set<String> fieldsAt(String element) {
        return fields.getOrDefault(element, Set.of());
    }
}
