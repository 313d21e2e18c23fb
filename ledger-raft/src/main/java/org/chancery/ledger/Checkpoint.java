package org.chancery.ledger;

import java.time.Instant;

/**
 * A signed statement of the log's size and root: a C2SP tlog-checkpoint in a C2SP signed-note.
 *
 * @param origin the log's name, first line of the note
 * @param head the size and root
 * @param signedAt when this node signed it; included as an extension line so that receipts carry a timestamp
 * @param note the full note including signatures, as served at {@code /checkpoint}
 */
public record Checkpoint(String origin, TreeHead head, Instant signedAt, String note) {}
