package org.chancery.ledger.raft;

import java.util.Optional;
import org.chancery.ledger.Checkpoint;
import org.chancery.ledger.Ledger;

/**
 * Implements {@link Ledger#published}. A late cosigned checkpoint can be smaller than one already published without
 * cosignatures; publishing it would look like a rollback.
 */
final class ShownCheckpoint {

    private Optional<Checkpoint> last = Optional.empty();

    /**
     * @param newest the log's latest checkpoint
     * @param cosigned the latest cosigned checkpoint, if any
     * @param size the local log size
     */
    synchronized Checkpoint of(Checkpoint newest, Optional<Checkpoint> cosigned, long size) {
        Checkpoint next = cosigned.filter(checkpoint ->
                        checkpoint.signedAt().isAfter(newest.signedAt().minus(Ledger.MAX_COSIGNING)))
                .filter(checkpoint -> checkpoint.head().size() <= size)
                .orElse(newest);
        Checkpoint shown = last.filter(
                        before -> before.head().size() > next.head().size())
                .filter(before -> before.head().size() <= size)
                .orElse(next);
        last = Optional.of(shown);
        return shown;
    }
}
