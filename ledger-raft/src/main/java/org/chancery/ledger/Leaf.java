package org.chancery.ledger;

import java.util.UUID;

/**
 * A committed entry and its position in the log.
 *
 * @param index zero-based position in the log
 * @param term Raft term in which it was committed
 * @param id the record's id
 * @param publicPart the bytes that were hashed into the tree
 * @param privatePart the encrypted private part; empty if there is none
 */
public record Leaf(long index, long term, UUID id, byte[] publicPart, byte[] privatePart) {}
