/**
 * The conformance checker. It replays every case in a log against its deployed model, using only public records, and
 * re-evaluates its decisions. The entry point is {@link org.chancery.engine.conformance.LedgerConformance}.
 *
 * <p>It shares only the BPMN and DMN model API and the FEEL library with the engine. The semantics of BPMN 2.0
 * (formal/2011-01-03, chapter 13) and DMN 1.3 (chapter 8) are implemented independently from the standards. Backtests
 * reuse its model parsers and its FEEL and DMN evaluators, but it does not depend on them.
 */
package org.chancery.engine.conformance;
