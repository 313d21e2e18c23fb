/**
 * The signed notes in which witnesses publish a {@link org.chancery.audit.conformance.ConformanceChecker}'s
 * results, and the policy that counts them. Needs only the JDK.
 */
package org.chancery.audit.attestation;
