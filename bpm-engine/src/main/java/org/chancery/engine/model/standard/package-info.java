/**
 * Whether a process model means what it shows. One class for each concept of BPMN 2.0.2 (OMG formal/2013-12-09), naming
 * its section; {@link org.chancery.engine.model.standard.Lint} asks them all. The code of a finding tells its kind:
 *
 * <ul>
 *   <li>{@code bpmn.…}: the standard forbids it, whether or not the process is to be run;
 *   <li>{@code unrunnable.…}: it may be drawn, but Operaton 1.0.3 would refuse, ignore or misread it, or no case could
 *       get past it;
 *   <li>{@code advice.…}: it runs as drawn, and is often a mistake. Only these are warnings.
 * </ul>
 */
package org.chancery.engine.model.standard;
