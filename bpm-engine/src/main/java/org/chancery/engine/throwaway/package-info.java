/** The real engine behind the real gate, with database, ledger, keys and clock of its own in memory (ADR 0043). */
package org.chancery.engine.throwaway;
