/** Sandboxes: the real engine and commit gate, with their own in-memory database, ledger, keys and clock (ADR 0043). */
package org.chancery.engine.sandbox;
