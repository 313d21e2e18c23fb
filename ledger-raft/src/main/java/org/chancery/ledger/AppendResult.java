package org.chancery.ledger;

import java.util.UUID;

/**
 * The result of a successful append: the record is committed to the log.
 *
 * @param id the record's id
 * @param index its zero-based leaf index
 * @param term Raft term in which it was committed
 */
public record AppendResult(UUID id, long index, long term) {}
