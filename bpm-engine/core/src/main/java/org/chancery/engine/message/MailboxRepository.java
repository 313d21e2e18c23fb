package org.chancery.engine.message;

import java.sql.Connection;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.chancery.engine.api.node.ShardRegistry;
import org.chancery.engine.keyvalue.KeyValueRepository;
import org.chancery.engine.shard.JurisdictionMap;

/** A shard's outbox and inbox, scoped to one transaction. Message content is stored only in the ledger. */
final class MailboxRepository {

    private static final String OUTBOX = "message-outbox";
    private static final String INBOX = "message-inbox";
    private static final String SEPARATOR = " ";

    private final KeyValueRepository rows;

    /**
     * @param sender the number of the sending case
     * @param shard the shard encoded in the recipient's case number
     */
    record Envelope(String id, String sender, String shard) {

        /**
         * Messages for an unknown shard go to the main shard for rejection; only it has the authoritative shard list.
         */
        String responsibleShard(JurisdictionMap jurisdictions) {
            return jurisdictions.byShard().containsKey(shard) ? shard : ShardRegistry.MAIN;
        }
    }

    MailboxRepository(Connection connection) {
        this.rows = new KeyValueRepository(connection);
    }

    void enqueue(Envelope envelope) {
        rows.putIfAbsent(OUTBOX, envelope.id(), envelope.sender() + SEPARATOR + envelope.shard());
    }

    List<Envelope> outgoing() {
        List<Envelope> outgoing = new ArrayList<>();
        rows.findAll(OUTBOX).forEach((id, address) -> {
            String[] senderAndShard = address.split(SEPARATOR);
            outgoing.add(new Envelope(id, senderAndShard[0], senderAndShard[1]));
        });
        return outgoing;
    }

    /** @return {@code false} if the message was already removed from the outbox */
    boolean dequeue(String id) {
        return rows.remove(OUTBOX, id);
    }

    /**
     * Permanently stores which record contains a message's outcome.
     *
     * @return {@code false} if the message already has an outcome
     */
    boolean recordOutcome(String id, UUID record) {
        return rows.putIfAbsent(INBOX, id, record.toString());
    }

    Optional<UUID> findOutcome(String id) {
        return rows.find(INBOX, id).map(UUID::fromString);
    }
}
