/**
 * Makes a file-based H2 database crash-consistent. On its own, H2 may persist a transaction in some tables but not in
 * others (ADR 0015). This package is independent of the ledger, from which lost transactions are replayed.
 */
package org.chancery.engine.h2;
