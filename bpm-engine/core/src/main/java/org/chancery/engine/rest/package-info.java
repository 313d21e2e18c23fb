/**
 * Operaton's REST API on {@code /engine-rest}, for compatibility with existing workers and tools.
 *
 * <p>Every request has an actor, and every write passes through the gate. Starting a case and claiming, releasing and
 * completing tasks use the same services, authorisation and form validation as the console.
 * {@link org.chancery.engine.rest.RestAccessPolicy} lists the allowed and rejected operations.
 */
package org.chancery.engine.rest;
