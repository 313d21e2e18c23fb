/**
 * The signed notes in which witnesses publish a {@link org.chancery.ledger.ConformanceChecker}'s results, and the
 * policy that counts them. Needs only the JDK.
 */
package org.chancery.ledger.attestation;
