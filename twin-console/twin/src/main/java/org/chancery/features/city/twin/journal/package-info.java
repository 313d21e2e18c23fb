/**
 * Writes events to the {@code readings} side ledger and reads them back (ADR 0049): encoding, batching, and proofs for
 * single readings. It does not interpret the events.
 */
package org.chancery.features.city.twin.journal;
