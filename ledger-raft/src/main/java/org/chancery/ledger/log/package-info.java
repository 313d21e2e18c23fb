/**
 * The permanent log of one voter: a Merkle tree in C2SP tlog-tiles form, the private parts, and a journal for leaves
 * not yet in a tile.
 *
 * <p>Layout of a store directory:
 *
 * <pre>
 * tile/0/…, tile/1/…    hash tiles of 256 hashes (tlog-tiles "Merkle tree tiles"), written once when full
 * tile/entries/…        bundles of 256 public parts (tlog-tiles "log entries"), written once when full
 * private/…             bundles of 256 encrypted private parts with record ids and terms, see PrivateBundleHeader
 * private/ids/…         record id → leaf, one file per 65,536 leaves, derived from the bundles
 * journal               leaves after the last finalised tile and the applied Raft index, see JournalFrame
 * synced                fsynced length of the journal, see JournalSyncMarker
 * </pre>
 *
 * <p>Every file except the journal is written under a temporary name, fsynced and renamed, and then its directory is
 * fsynced. The journal is append-only, and is replaced in the same way once its leaves are in tiles. All writes are
 * deterministic, so recovery from a crash between any two steps simply repeats them.
 */
package org.chancery.ledger.log;
