package org.chancery.ledger.raft.group;

import java.util.Optional;
import org.chancery.ledger.Checkpoint;
import org.chancery.ledger.Ledger;

/**
 * Implements {@link Ledger#publishedCheckpoint}. A late cosigned checkpoint can be smaller than one already published
 * without cosignatures; publishing it would look like a rollback.
 */
final class PublishedCheckpointSelector {

    private Optional<Checkpoint> last = Optional.empty();

    /**
     * @param latest the log's latest checkpoint
     * @param cosigned the latest cosigned checkpoint, if any
     * @param size the local log size
     */
    synchronized Checkpoint select(Checkpoint latest, Optional<Checkpoint> cosigned, long size) {
        Checkpoint next = cosigned.filter(checkpoint ->
                        checkpoint.signedAt().isAfter(latest.signedAt().minus(Ledger.MAX_COSIGNING_LAG)))
                .filter(checkpoint -> checkpoint.head().size() <= size)
                .orElse(latest);
        Checkpoint published = last.filter(
                        previous -> previous.head().size() > next.head().size())
                .filter(previous -> previous.head().size() <= size)
                .orElse(next);
        last = Optional.of(published);
        return published;
    }
}
