package org.chancery.engine.message;

import java.sql.Connection;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.chancery.engine.Shards;
import org.chancery.engine.register.RegisterTables;
import org.chancery.engine.shard.Jurisdictions;

/** A shard's outbox and inbox, scoped to one transaction. Message content is stored only in the ledger. */
final class Mailboxes {

    private static final String OUTBOX = "message-outbox";
    private static final String INBOX = "message-inbox";
    private static final String BETWEEN = " ";

    private final RegisterTables rows;

    /**
     * @param sender the number of the sending case
     * @param shard the shard encoded in the recipient's case number
     */
    record Envelope(String id, String sender, String shard) {

        /**
         * Messages for an unknown shard go to the main shard for rejection; only it has the authoritative shard list.
         */
        String answeredBy(Jurisdictions known) {
            return known.byShard().containsKey(shard) ? shard : Shards.MAIN;
        }
    }

    Mailboxes(Connection connection) {
        this.rows = new RegisterTables(connection);
    }

    void post(Envelope envelope) {
        rows.enter(OUTBOX, envelope.id(), envelope.sender() + BETWEEN + envelope.shard());
    }

    List<Envelope> outgoing() {
        List<Envelope> outgoing = new ArrayList<>();
        rows.all(OUTBOX).forEach((id, address) -> {
            String[] senderAndShard = address.split(BETWEEN);
            outgoing.add(new Envelope(id, senderAndShard[0], senderAndShard[1]));
        });
        return outgoing;
    }

    /** @return {@code false} if the message was already removed from the outbox */
    boolean settle(String id) {
        return rows.remove(OUTBOX, id);
    }

    /**
     * Permanently stores which record contains a message's outcome.
     *
     * @return {@code false} if the message already has an outcome
     */
    boolean answer(String id, UUID record) {
        return rows.enter(INBOX, id, record.toString());
    }

    Optional<UUID> answerTo(String id) {
        return rows.find(INBOX, id).map(UUID::fromString);
    }
}
