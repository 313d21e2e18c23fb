/**
 * The engine's public API, used by the console, the REST endpoint, features and workers. This package has what every
 * service shares: the actor, the exceptions, and the annotations of commands and permissions.
 *
 * <p>Every write passes through the commit gate: either a quorum commits it to the ledger before it becomes visible, or
 * it throws and nothing is changed. Every call takes an {@link org.chancery.engine.api.Actor}; permissions and
 * separation of duties are enforced here, not by the caller.
 */
@NullMarked
package org.chancery.engine.api;

import org.jspecify.annotations.NullMarked;
