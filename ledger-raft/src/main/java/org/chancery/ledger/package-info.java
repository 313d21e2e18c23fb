/**
 * The ledger's public API: quorum appends, reads, proofs and receipts.
 *
 * <p>This package depends on no other. Modules that use a ledger import it and {@code proof}; the application starts
 * one with {@code node}.
 *
 * <p>Times are UTC, sizes are bytes, leaf indices count from 0, and a tree size
 * is a number of leaves. Hashes are RFC 6962 / RFC 9162 with SHA-256.
 */
@NullMarked
package org.chancery.ledger;

import org.jspecify.annotations.NullMarked;
