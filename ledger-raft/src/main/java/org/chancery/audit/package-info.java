/**
 * Interprets proven records as cases: proof pages, statuses, legal clocks, erasures and the wording of findings. It
 * also holds {@link org.chancery.audit.VerifyCommand}, the main class of the standalone verifier.
 *
 * <p>It needs only the JDK and the ledger's verifier. Nothing in {@code org.chancery.ledger} depends on it.
 */
@NullMarked
package org.chancery.audit;

import org.jspecify.annotations.NullMarked;
