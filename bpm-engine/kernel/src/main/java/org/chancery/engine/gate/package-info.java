/**
 * The commit gate. Captures each database transaction as row images and lets it commit only after a quorum has
 * persisted its record (I1).
 */
package org.chancery.engine.gate;
