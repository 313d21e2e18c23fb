/**
 * The conformance checker. It replays every case in a log against its deployed model, using only public records, and
 * re-evaluates its decisions. The entry point is {@link org.chancery.engine.conformance.LedgerConformance}.
 *
 * <p>It shares only the BPMN model API and the value and expression packages with the engine. The semantics of BPMN 2.0
 * (formal/2011-01-03, chapter 13) are implemented independently from the standard. Backtests
 * reuse its model parsers and its evaluator, but it does not depend on them.
 */
package org.chancery.engine.conformance;
