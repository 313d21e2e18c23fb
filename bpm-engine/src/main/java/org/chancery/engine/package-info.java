/**
 * The engine's public API, used by the console, the REST endpoint and workers.
 *
 * <p>Every write passes through the commit gate: either a quorum commits it to the ledger before it becomes visible, or
 * it throws and nothing is changed. Every call takes an {@link org.chancery.engine.Actor}; permissions and separation
 * of duties are enforced here, not by the caller.
 */
package org.chancery.engine;
