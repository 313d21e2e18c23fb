package org.chancery.ledger;

import java.util.UUID;

/**
 * An entry proposed to the group: the leaf data and its encrypted private part.
 *
 * @param id permanent record id; a second entry with the same id is not appended
 * @param publicPart the leaf data, canonical JSON (RFC 8785) in UTF-8; at most {@link Ledger#MAX_PUBLIC_BYTES}
 * @param privatePart encrypted by {@link GroupCipher}, or empty; stored next to the leaf and bound to it by a digest in
 *     the public part, not hashed into the tree
 */
public record LedgerEntry(UUID id, byte[] publicPart, byte[] privatePart) {}
