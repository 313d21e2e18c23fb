/**
 * Checks that a process model behaves as drawn. There is one rule per concept of BPMN 2.0.2 (OMG formal/2013-12-09),
 * citing its section; {@link org.chancery.engine.model.lint.BpmnLinter} runs them all. The prefix of a finding's code
 * gives its category:
 *
 * <ul>
 *   <li>{@code bpmn.…}: forbidden by the standard, even in a non-executable process;
 *   <li>{@code unrunnable.…}: valid BPMN that Operaton 1.0.3 would reject, ignore or misinterpret, or that no case
 *       could get past;
 *   <li>{@code advice.…}: runs as drawn, but is often a mistake. Only these are warnings.
 * </ul>
 */
package org.chancery.engine.model.lint;
