package org.chancery.engine.message;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.value.CaseValueCodec;
import org.chancery.engine.persistence.CaseLeafRepository;
import org.chancery.engine.shard.ShardIdScheme;
import org.chancery.engine.shard.ShardReplica;
import org.chancery.engine.spi.cases.CaseEventRecorder;
import org.chancery.engine.spi.model.MessageDeclarations;
import org.chancery.engine.spi.record.BusinessTransition;
import org.chancery.engine.spi.record.ParsedRecord;
import org.chancery.engine.spi.record.ParsedTransition;
import org.chancery.ledger.Leaf;
import tools.jackson.databind.JsonNode;

/**
 * A message between cases, as recorded in the sender's ledger. Its name is public; the recipient and the fields appear
 * only as commitments.
 *
 * @param leaf the leaf that records it
 * @param position the index of its transition in that leaf
 * @param recipient the recipient's case number, as given by the sender
 * @param fields the values by name
 * @param opens whether it has no recipient, and opens a case of the service in {@code name}
 */
record CaseMessage(
        String id, String name, Leaf leaf, int position, String recipient, Map<String, Object> fields, boolean opens) {

    /** The field that holds the sending case's number, for replies. Present in every message. */
    static final String SENDER = MessageDeclarations.SENDER;

    static final Comparator<CaseMessage> SEND_ORDER =
            Comparator.comparingLong((CaseMessage one) -> one.leaf().index()).thenComparingInt(CaseMessage::position);

    static final String RECEIVED = "message-received";
    static final String REJECTED = "message-refused";

    private static final String SENT = "message-sent";
    private static final String FACT = "facts.";
    private static final String OPENS = "opens";

    /** In the events of a message that has opened a case, the private number of the case at the other end. */
    static final String OTHER_CASE = FACT + "other-case";

    /** Cannot collide with a variable name. */
    private static final String RECIPIENT = "message-recipient";

    /** Creates the transition for the sender's record. */
    static BusinessTransition sentTransition(
            CaseEventRecorder sender,
            MailboxRepository.Envelope envelope,
            String name,
            String recipient,
            Map<String, Object> fields) {
        BusinessTransition sent =
                sender.newTransition(SENT).with("message", envelope.id()).with("name", name);
        fields.forEach((field, value) -> sent.withPrivateValue(FACT + field, value));
        return sent.withPrivateValue(FACT + SENDER, envelope.sender()).withPrivateValue(FACT + RECIPIENT, recipient);
    }

    static BusinessTransition openingTransition(
            CaseEventRecorder sender, MailboxRepository.Envelope envelope, String service, Map<String, Object> fields) {
        return sentTransition(sender, envelope, service, "", fields)
                .with(OPENS, true)
                .with("shard", envelope.shard());
    }

    /**
     * @throws EngineException.Failed if no record of the case contains the message; an outbox row alone is not trusted
     */
    static CaseMessage read(ShardReplica from, MailboxRepository.Envelope envelope) {
        return from.read(rows -> new CaseLeafRepository(rows).findByCase(envelope.sender())).reversed().stream()
                .map(from.ledger()::leaf)
                .flatMap(leaf -> findIn(from, leaf, envelope).stream())
                .findFirst()
                .orElseThrow(() -> new EngineException.Failed("no record contains the message " + envelope.id(), null));
    }

    private static Optional<CaseMessage> findIn(ShardReplica from, Leaf leaf, MailboxRepository.Envelope envelope) {
        String id = envelope.id();
        ParsedRecord record = from.parse(leaf);
        List<ParsedTransition> recorded = record.transitions();
        return IntStream.range(0, recorded.size())
                .filter(position -> matches(recorded.get(position), SENT, id))
                .boxed()
                .findFirst()
                .map(position -> {
                    Map<String, Object> fields = new HashMap<>();
                    JsonNode withheld = record.withheld().apply(position);
                    withheld.forEachEntry(
                            (path, value) -> fields.put(path.substring(FACT.length()), CaseValueCodec.decode(value)));
                    String recipient = String.valueOf(fields.remove(RECIPIENT));
                    ParsedTransition sent = recorded.get(position);
                    return new CaseMessage(
                            id,
                            sent.text("name"),
                            leaf,
                            position,
                            recipient,
                            fields,
                            sent.members().has(OPENS));
                })
                .filter(message -> envelope.sender().equals(message.fields.get(SENDER)))
                .filter(message -> envelope.shard()
                        .equals(
                                message.opens
                                        ? recorded.get(message.position).text("shard")
                                        : ShardIdScheme.shardOfCase(message.recipient)));
    }

    /**
     * Returns the rejection reason from the recipient shard's leaf; empty if the message was received.
     *
     * @throws EngineException.Failed if the leaf has neither outcome; an inbox row alone is not trusted
     */
    Optional<String> findRejection(ShardReplica to, Leaf outcome) {
        ParsedTransition recorded = to.parse(outcome).transitions().stream()
                .filter(one -> matches(one, RECEIVED, id) || matches(one, REJECTED, id))
                .findFirst()
                .orElseThrow(() -> new EngineException.Failed("no record contains the outcome of message " + id, null));
        return Optional.ofNullable(recorded.members().path("reason").stringValue(null));
    }

    private static boolean matches(ParsedTransition transition, String type, String id) {
        return type.equals(transition.type()) && id.equals(transition.text("message"));
    }

    /** Adds this message's id and name to a transition. */
    BusinessTransition annotate(BusinessTransition transition) {
        return transition.with("message", id).with("name", name).with(OPENS, opens ? true : null);
    }
}
