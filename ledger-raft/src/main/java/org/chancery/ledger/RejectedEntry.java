package org.chancery.ledger;

import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;
import java.util.UUID;

/**
 * An invalid entry that this node has received. It has no leaf.
 *
 * @param at when this node rejected it
 * @param leader the voter that proposed it; empty if it was this one, if another voter passed the entry on, or if
 *     another organisation has executed it
 * @param evidence the file that holds the entry
 */
public record RejectedEntry(UUID id, Instant at, Optional<String> leader, Violation violation, Path evidence) {}
