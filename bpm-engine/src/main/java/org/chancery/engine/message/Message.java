package org.chancery.engine.message;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.chancery.engine.EngineException;
import org.chancery.engine.casefile.CaseLeaves;
import org.chancery.engine.casefile.CaseTransitions;
import org.chancery.engine.gate.Transition;
import org.chancery.engine.shard.ShardCopy;
import org.chancery.engine.shard.ShardMarks;
import org.chancery.ledger.Leaf;

/**
 * A message between cases, as recorded in the sender's ledger. Its name is public; the recipient and the fields appear
 * only as commitments.
 *
 * @param leaf the leaf that records it
 * @param place the index of its transition in that leaf
 * @param recipient the recipient's case number, as given by the sender
 * @param fields strings, numbers and booleans by name
 */
record Message(String id, String name, Leaf leaf, int place, String recipient, Map<String, Object> fields) {

    /** The field that holds the sending case's number, for replies. Present in every message. */
    static final String SENDER = "sender";

    static final Comparator<Message> AS_SENT =
            Comparator.comparingLong((Message one) -> one.leaf().index()).thenComparingInt(Message::place);

    static final String RECEIVED = "message-received";
    static final String REFUSED = "message-refused";

    private static final String SENT = "message-sent";
    private static final String FACT = "facts.";

    /** Cannot collide with a variable name. */
    private static final String RECIPIENT = "message-recipient";

    /** Creates the transition for the sender's record. */
    static Transition sent(
            CaseTransitions sender,
            Mailboxes.Envelope envelope,
            String name,
            String recipient,
            Map<String, Object> fields) {
        Transition sent = sender.of(SENT).with("message", envelope.id()).with("name", name);
        fields.forEach((field, value) -> sent.withholding(FACT + field, value));
        return sent.withholding(FACT + SENDER, envelope.sender()).withholding(FACT + RECIPIENT, recipient);
    }

    /**
     * @throws EngineException.Failed if no record of the case contains the message; an outbox row alone is not trusted
     */
    static Message read(ShardCopy from, Mailboxes.Envelope envelope) {
        return from.read(rows -> new CaseLeaves(rows).of(envelope.sender())).reversed().stream()
                .map(from.ledger()::leaf)
                .flatMap(leaf -> in(from, leaf, envelope.id()).stream())
                .filter(message -> ShardMarks.ofCase(message.recipient()).equals(envelope.shard()))
                .findFirst()
                .orElseThrow(() -> new EngineException.Failed("no record contains the message " + envelope.id(), null));
    }

    private static Optional<Message> in(ShardCopy from, Leaf leaf, String id) {
        List<JsonNode> told = from.transitions(leaf);
        return IntStream.range(0, told.size())
                .filter(place -> is(told.get(place), SENT, id))
                .boxed()
                .findFirst()
                .map(place -> {
                    Map<String, Object> fields = new HashMap<>();
                    from.withheld(leaf, place)
                            .forEach((path, value) -> fields.put(path.substring(FACT.length()), value));
                    String recipient = String.valueOf(fields.remove(RECIPIENT));
                    return new Message(id, told.get(place).path("name").asText(), leaf, place, recipient, fields);
                });
    }

    /**
     * Returns the rejection reason from the recipient shard's leaf; empty if the message was received.
     *
     * @throws EngineException.Failed if the leaf has neither outcome; an inbox row alone is not trusted
     */
    Optional<String> refusalIn(ShardCopy to, Leaf answer) {
        JsonNode told = to.transitions(answer).stream()
                .filter(one -> is(one, RECEIVED, id) || is(one, REFUSED, id))
                .findFirst()
                .orElseThrow(() -> new EngineException.Failed("no record contains the outcome of message " + id, null));
        return Optional.ofNullable(told.path("reason").textValue());
    }

    private static boolean is(JsonNode transition, String type, String id) {
        return type.equals(transition.path("type").asText())
                && id.equals(transition.path("message").asText());
    }

    /** Adds this message's id and name to a transition. */
    Transition toldBy(Transition transition) {
        return transition.with("message", id).with("name", name);
    }
}
